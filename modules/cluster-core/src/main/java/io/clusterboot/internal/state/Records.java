package io.clusterboot.internal.state;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of records, sorted by key, with an incremental fingerprint. It is an
 * array and not a tree, as a {@link SeenSet} refers to positions and changes come in
 * batches.
 *
 * @param <R> the type of the records
 */
final class Records<R extends Keyed> {

	/** Stands for an unknown position in {@link #indexOf(NodeId, int)}. */
	static final int ANYWHERE = -1;

	private final Keyed[] sorted;

	private final List<R> all;

	private final Fingerprint sum;

	@SuppressWarnings("unchecked")
	private Records(Keyed[] sorted, Fingerprint sum) {
		this.sorted = sorted;
		this.all = (List<R>) Collections.unmodifiableList(Arrays.asList(sorted));
		this.sum = sum;
	}

	static <R extends Keyed> Records<R> empty() {
		return new Records<>(new Keyed[0], Fingerprint.ZERO);
	}

	List<R> all() {
		return this.all;
	}

	int size() {
		return this.sorted.length;
	}

	Fingerprint sum() {
		return this.sum;
	}

	/** Recomputes the sum, to check the incremental one. */
	Fingerprint recomputedSum() {
		long high = 0;
		long low = 0;
		for (Keyed record : this.sorted) {
			high += record.hash().high();
			low += record.hash().low();
		}
		return new Fingerprint(high, low);
	}

	/** The position of a key, or (-(insertion point) - 1). */
	int indexOf(NodeId key) {
		return indexOf(key, 0, this.sorted.length - 1);
	}

	private int indexOf(NodeId key, int first, int last) {
		int low = first;
		int high = last;
		while (low <= high) {
			int middle = (low + high) >>> 1;
			int order = this.sorted[middle].key().compareTo(key);
			if (order == 0) {
				return middle;
			}
			if (order < 0) {
				low = middle + 1;
			}
			else {
				high = middle - 1;
			}
		}
		return -(low + 1);
	}

	/**
	 * The same, with a search that starts at a position unless that is {@link #ANYWHERE}.
	 */
	int indexOf(NodeId key, int near) {
		if (near == ANYWHERE) {
			return indexOf(key);
		}
		boolean behind = near > 0 && this.sorted[near - 1].key().compareTo(key) >= 0;
		return behind ? indexOf(key, 0, near - 1) : ahead(key, near);
	}

	/** Galloping search: doubles the steps, then bisects the last one. */
	private int ahead(NodeId key, int near) {
		int end = this.sorted.length;
		int low = near;
		int high = low;
		for (int step = 1; high < end && this.sorted[high].key().compareTo(key) < 0; step <<= 1) {
			low = high + 1;
			high += step;
		}
		return indexOf(key, low, Math.min(high, end - 1));
	}

	/** Converts a result of {@link #indexOf} to the position or insertion point. */
	static int insertionPoint(int index) {
		return (index >= 0) ? index : -(index + 1);
	}

	@Nullable R get(NodeId key) {
		int index = indexOf(key);
		return (index >= 0) ? this.all.get(index) : null;
	}

	/**
	 * Returns these records with some replaced or added and some removed. Copies
	 * unchanged records in blocks.
	 */
	Records<R> change(Map<NodeId, R> puts, Set<NodeId> removes) {
		if (puts.isEmpty() && removes.isEmpty()) {
			return this;
		}
		SortedSet<NodeId> touched = new TreeSet<>(puts.keySet());
		touched.addAll(removes);
		int[] places = new int[touched.size()];
		Keyed[] next = new Keyed[this.sorted.length + puts.size() - find(touched, places)];
		Fingerprint nextSum = this.sum;
		int size = 0;
		int position = 0;
		int number = 0;
		for (NodeId key : touched) {
			int index = places[number++];
			int block = insertionPoint(index) - position;
			System.arraycopy(this.sorted, position, next, size, block);
			size += block;
			position += block;
			if (index >= 0) {
				nextSum = nextSum.minus(this.sorted[index].hash());
				position++;
			}
			R put = puts.get(key);
			if (put != null) {
				nextSum = nextSum.plus(put.hash());
				next[size++] = put;
			}
		}
		System.arraycopy(this.sorted, position, next, size, this.sorted.length - position);
		return new Records<>(next, nextSum);
	}

	/** Finds the positions of keys. Returns the number of existing ones. */
	private int find(SortedSet<NodeId> keys, int[] places) {
		int found = 0;
		int number = 0;
		Cursor cursor = cursor();
		for (NodeId key : keys) {
			int index = cursor.indexOf(key);
			places[number++] = index;
			found += (index >= 0) ? 1 : 0;
		}
		return found;
	}

	/** Creates a lookup that is fast for ascending keys. */
	Cursor cursor() {
		return new Cursor();
	}

	/**
	 * Starts each search at the last position, as changes in a large cluster concern many
	 * members in order.
	 */
	final class Cursor {

		private int place = ANYWHERE;

		private Cursor() {
		}

		/** The position of a key, or (-(insertion point) - 1). */
		int indexOf(NodeId key) {
			int index = Records.this.indexOf(key, this.place);
			this.place = insertionPoint(index);
			return index;
		}

		@Nullable R get(NodeId key) {
			int index = indexOf(key);
			return (index >= 0) ? Records.this.all.get(index) : null;
		}

	}

}
