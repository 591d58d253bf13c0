package io.clusterboot.internal.history;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.HistoryEntry;
import io.clusterboot.NodeAddress;

/**
 * The last decisions and changes in the cluster. Each member records the changes that it
 * sees. A decision is known only to the node that makes it, which therefore shares it.
 * Thread-safe.
 */
public final class History {

	static final int CAPACITY = 1000;

	/** Any process can cause rejections, which must not displace the other entries. */
	static final int MAX_REJECTIONS = 100;

	static final int MAX_REJECTIONS_PER_MINUTE = 20;

	private static final Duration REJECTION_REPEAT = Duration.ofMinutes(10);

	/** Equal entries of two members within this time are about the same change. */
	private static final Duration SAME_CHANGE = Duration.ofSeconds(10);

	private static final int MAX_MESSAGE_LENGTH = 500;

	private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

	private final List<HistoryEntry> entries = new ArrayList<>();

	private final Supplier<NodeAddress> self;

	private final InstantSource clock;

	private volatile Consumer<HistoryEntry> decisions = (entry) -> {
	};

	public History(Supplier<NodeAddress> self, InstantSource clock) {
		this.self = self;
		this.clock = clock;
	}

	/** Returns all entries, the oldest first. */
	public synchronized List<HistoryEntry> entries() {
		return List.copyOf(this.entries);
	}

	/** Sets the receiver of the decisions of this node, which must not block. */
	public void shareWith(Consumer<HistoryEntry> decisions) {
		this.decisions = decisions;
	}

	/** Records a change that all members see, or that concerns only this node. */
	public void recordChange(HistoryEntryType type, NodeAddress node, String message) {
		add(entry(type, node.toString(), message));
	}

	/** Records and shares a decision of this node. */
	public void recordDecision(HistoryEntryType type, NodeAddress node, String message) {
		HistoryEntry entry = entry(type, node.toString(), message);
		add(entry);
		this.decisions.accept(entry);
	}

	/**
	 * Records and shares that this node has rejected another one, unless that is known.
	 */
	public void recordRejection(String node, String reason) {
		HistoryEntry entry = entry(HistoryEntryType.REJECTED, node, node + " was rejected: " + reason);
		synchronized (this) {
			if (rejectionsSince(entry.time().minusSeconds(60)).count() >= MAX_REJECTIONS_PER_MINUTE
					|| rejectionsSince(entry.time().minus(REJECTION_REPEAT))
						.anyMatch((known) -> known.message().equals(entry.message()))) {
				return;
			}
			add(entry);
		}
		this.decisions.accept(entry);
	}

	private Stream<HistoryEntry> rejectionsSince(Instant time) {
		return this.entries.stream()
			.filter((entry) -> HistoryEntryType.REJECTED.matches(entry) && entry.time().isAfter(time));
	}

	/**
	 * Adds an entry of any member.
	 * @return false if it is known, or too old to be kept
	 */
	public synchronized boolean add(HistoryEntry entry) {
		if (this.entries.stream().anyMatch((known) -> isSameChange(known, entry))) {
			return false;
		}
		int index = this.entries.size();
		while (index > 0 && this.entries.get(index - 1).time().isAfter(entry.time())) {
			index--;
		}
		this.entries.add(index, entry);
		if (HistoryEntryType.REJECTED.matches(entry) && rejectionsSince(Instant.MIN).count() > MAX_REJECTIONS) {
			this.entries.remove(rejectionsSince(Instant.MIN).findFirst().orElseThrow());
		}
		if (this.entries.size() > CAPACITY) {
			this.entries.remove(0);
		}
		return this.entries.contains(entry);
	}

	private static boolean isSameChange(HistoryEntry one, HistoryEntry other) {
		if (!one.message().equals(other.message())) {
			return false;
		}
		Duration apart = Duration.between(one.time(), other.time()).abs();
		return one.recordedBy().equals(other.recordedBy()) ? apart.isZero() : apart.compareTo(SAME_CHANGE) < 0;
	}

	/** Messages may contain text from other nodes, and are shown in terminals. */
	private HistoryEntry entry(HistoryEntryType type, String node, String message) {
		String shortened = message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH));
		return new HistoryEntry(this.clock.instant(), type.externalName(), node,
				CONTROL.matcher(shortened).replaceAll(" "), this.self.get());
	}

}
