package io.clusterboot.internal.state;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The subjects that an observer cannot reach. Only the observer writes its row; a higher
 * version replaces it. Immutable.
 */
public final class ObservationRow implements Versioned {

	private final NodeId observer;

	private final long version;

	private final SortedMap<NodeId, Evidence> subjects;

	private @Nullable Fingerprint hash;

	/**
	 * Creates a row.
	 * @param observer the observer
	 * @param version the version, positive, which rises with each change
	 * @param subjects the evidence for each subject that it cannot reach, sorted
	 */
	public ObservationRow(NodeId observer, long version, SortedMap<NodeId, Evidence> subjects) {
		this.observer = observer;
		this.version = version;
		this.subjects = Collections.unmodifiableSortedMap(new TreeMap<>(subjects));
	}

	/**
	 * Returns the row of an observer that has not reported anything.
	 * @param observer the observer
	 * @return a row of version 0
	 */
	public static ObservationRow empty(NodeId observer) {
		return new ObservationRow(observer, 0, Collections.emptySortedMap());
	}

	/**
	 * Returns the next version of this row.
	 * @param subjects the new content
	 * @return the row
	 */
	public ObservationRow next(Map<NodeId, Evidence> subjects) {
		return new ObservationRow(this.observer, this.version + 1, new TreeMap<>(subjects));
	}

	/**
	 * Returns the observer.
	 * @return the observer
	 */
	public NodeId observer() {
		return this.observer;
	}

	/**
	 * Returns the version of the row.
	 * @return the version, which rises with each change
	 */
	@Override
	public long version() {
		return this.version;
	}

	/**
	 * Returns the subjects that the observer cannot reach.
	 * @return the evidence for each subject, sorted, unmodifiable
	 */
	public SortedMap<NodeId, Evidence> subjects() {
		return this.subjects;
	}

	@Override
	public NodeId key() {
		return this.observer;
	}

	/**
	 * Returns the contribution to the fingerprint of the table.
	 * @return the hash of observer and version
	 */
	@Override
	public Fingerprint hash() {
		Fingerprint known = this.hash;
		if (known == null) {
			known = Hashes.row(this);
			this.hash = known;
		}
		return known;
	}

	@Override
	public int maxBytes() {
		int weight = EncodedSizes.RECORD + EncodedSizes.of(this.observer);
		for (NodeId subject : this.subjects.keySet()) {
			weight += EncodedSizes.of(subject);
		}
		return weight;
	}

	/**
	 * Returns whether this row accuses a subject. {@link Evidence#LINK} is not an
	 * accusation.
	 * @param subject the subject
	 * @return true if the row accuses the subject
	 */
	public boolean accuses(NodeId subject) {
		Evidence evidence = this.subjects.get(subject);
		return evidence != null && evidence != Evidence.LINK;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof ObservationRow that && this.version == that.version
				&& this.observer.equals(that.observer) && this.subjects.equals(that.subjects));
	}

	@Override
	public int hashCode() {
		return 31 * this.observer.hashCode() + Long.hashCode(this.version);
	}

	@Override
	public String toString() {
		return this.observer + " version " + this.version + " " + this.subjects;
	}

}
