package io.clusterboot.internal.topics.protocol;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.topics.protocol.TopicFrame.Ack;
import io.clusterboot.internal.topics.protocol.TopicFrame.Invitation;
import io.clusterboot.internal.topics.protocol.TopicFrame.Poll;
import io.clusterboot.internal.topics.protocol.TopicFrame.Resend;
import io.clusterboot.internal.topics.protocol.TopicFrame.ToPublisher;

/**
 * The publishing half of a process: its logs, their readers, and the rules for space.
 */
final class Publisher {

	/** Leaves room for the topics of the library. */
	private static final int MAX_READERS_OF_PEER = 2 * TopicLimits.TOPICS;

	private final Map<String, Feed> feeds = new LinkedHashMap<>();

	private final TopicLimits limits;

	private long totalBytes;

	/** The number of messages in all logs, including those that were discarded. */
	private long version;

	private boolean closed;

	Publisher(TopicLimits limits) {
		this.limits = limits;
	}

	/**
	 * Appends a message, whatever must be discarded for it.
	 * @return whether it needs a {@link #flush}
	 */
	boolean publish(String topic, byte[] message, boolean afterPause, long now) {
		Feed feed = feed(topic);
		makeRoom(feed, message.length, (any) -> true);
		feed.log.append(message, now);
		this.totalBytes += message.length;
		this.version++;
		if (feed.batching.onAppended(afterPause)) {
			feed.push(false);
		}
		return feed.batching.isCollecting();
	}

	boolean hasPublished(String topic) {
		return feed(topic).log.end() > 0;
	}

	long version() {
		return this.version;
	}

	/**
	 * Asks a peer whether it reads a topic that has its first message. Until it answers,
	 * it is awaited like a reader.
	 */
	void invite(Peer peer, String topic) {
		Feed feed = feed(topic);
		if (feed.invite(peer, topic)) {
			feed.awaited.add(peer);
		}
	}

	/** Asks a new peer whether it reads the topics that have messages. */
	void invite(Peer peer) {
		this.feeds.forEach((topic, feed) -> {
			if (feed.log.end() > 0) {
				feed.invite(peer, topic);
			}
		});
	}

	/** Repeats the invitations that lack an answer, and returns whether there are any. */
	boolean inviteAgain() {
		this.feeds.forEach((topic, feed) -> feed.invited.stream()
			.filter((peer) -> peer.reachable)
			.forEach((peer) -> peer.send(new Invitation(topic))));
		return this.feeds.values().stream().anyMatch((feed) -> !feed.invited.isEmpty());
	}

	/** Sends what was collected, and returns whether it needs another flush. */
	boolean flush() {
		boolean again = false;
		for (Feed feed : this.feeds.values()) {
			if (feed.batching.isCollecting()) {
				feed.batching.flush();
				feed.push(this.closed);
				again |= feed.batching.isCollecting();
			}
		}
		return again;
	}

	/** See {@link TopicProtocol#positionToAwait}. */
	OptionalLong positionToAwait(String topic, int bytes) {
		Feed feed = feed(topic);
		if (makeRoom(feed, bytes, (other) -> !other.isAwaited(other.log.endOfOldest()))) {
			return OptionalLong.empty();
		}
		// a quiet topic does not wait because others fill the space
		long size = feed.log.size();
		if (size == 0 || (fitsLog(feed, bytes) && size < largest((any) -> true).orElseThrow().log.size() / 4)) {
			return OptionalLong.empty();
		}
		return OptionalLong.of(Math.max(feed.log.endOfOldest(), feed.log.oldest() + size / 4));
	}

	/** Discards the oldest segments of some logs; returns whether that sufficed. */
	private boolean makeRoom(Feed feed, int bytes, Predicate<Feed> mayDiscard) {
		while (!fitsLog(feed, bytes)) {
			if (feed.log.size() == 0 || !mayDiscard.test(feed)) {
				return false;
			}
			this.totalBytes -= feed.log.discardOldest();
		}
		while (this.totalBytes + bytes > this.limits.totalBytes()) {
			Optional<Feed> largest = largest(mayDiscard);
			if (largest.isEmpty()) {
				return false;
			}
			this.totalBytes -= largest.get().log.discardOldest();
		}
		return true;
	}

	private boolean fitsLog(Feed feed, int bytes) {
		return feed.log.size() + bytes <= this.limits.logBytes();
	}

	private Optional<Feed> largest(Predicate<Feed> eligible) {
		return this.feeds.values()
			.stream()
			.filter((feed) -> feed.log.size() > 0 && eligible.test(feed))
			.max(Comparator.comparingLong((feed) -> feed.log.size()));
	}

	boolean isAwaited(String topic, long position) {
		return feed(topic).isAwaited(position);
	}

	List<NodeId> disregard(String topic, long position) {
		List<Reader> slow = feed(topic).readers.values()
			.stream()
			.filter((reader) -> reader.isAwaited(position))
			.toList();
		slow.forEach(Reader::disregard);
		List<Peer> silent = feed(topic).awaited.stream().filter((peer) -> peer.reachable).toList();
		feed(topic).awaited.clear();
		return Stream.concat(slow.stream().map((reader) -> reader.peer), silent.stream())
			.map((peer) -> peer.id)
			.toList();
	}

	void onFrame(Peer peer, ToPublisher frame) {
		if (frame instanceof Poll poll) {
			register(peer, poll);
		}
		Feed feed = this.feeds.get(frame.topic());
		if (feed != null) {
			feed.endInvitation(peer);
		}
		Reader reader = (feed != null) ? feed.readers.get(peer) : null;
		if (feed == null || reader == null || reader.subscription != frame.subscription()) {
			return;
		}
		if (frame instanceof Poll poll) {
			reader.onPoll(poll, this.closed);
		}
		else if (frame instanceof Ack ack) {
			reader.onAck(ack.handled());
		}
		else if (frame instanceof Resend resend) {
			reader.onResend(resend.received());
		}
		else {
			feed.readers.remove(peer);
			return;
		}
		reader.push(feed.batching.released(), this.closed);
	}

	private void register(Peer peer, Poll poll) {
		Feed known = this.feeds.get(poll.topic());
		Reader present = (known != null) ? known.readers.get(peer) : null;
		if ((present != null) ? present.subscription < poll.subscription() : readersOf(peer) < MAX_READERS_OF_PEER) {
			Feed feed = feed(poll.topic());
			feed.readers.put(peer, new Reader(peer, poll, feed.log, this.limits.windowBytes(), this::version));
		}
	}

	private long readersOf(Peer peer) {
		return this.feeds.values().stream().filter((feed) -> feed.readers.containsKey(peer)).count();
	}

	void onGone(Peer peer) {
		for (Feed feed : this.feeds.values()) {
			feed.readers.remove(peer);
			feed.endInvitation(peer);
		}
	}

	/** Discards what has expired. A log that was written to keeps its positions. */
	void expire(long now) {
		for (Feed feed : this.feeds.values()) {
			while (feed.log.hasExpired(now)) {
				this.totalBytes -= feed.log.discardOldest();
			}
		}
		this.feeds.values().removeIf((feed) -> feed.log.end() == 0 && feed.readers.isEmpty());
	}

	/** Sends the remaining messages and the end marks. */
	void close() {
		this.closed = true;
		for (Feed feed : this.feeds.values()) {
			feed.readers.values().forEach((reader) -> reader.sendStatus(TopicFrame.UNASKED, true));
			feed.batching.flush();
			feed.push(true);
		}
	}

	boolean isClosed() {
		return this.closed;
	}

	boolean retainsMessages() {
		return this.totalBytes > 0;
	}

	long retainedBytes(String topic) {
		return feed(topic).log.size();
	}

	int laggingReaders(String topic) {
		return (int) feed(topic).readers.values().stream().filter(Reader::isLagging).count();
	}

	private Feed feed(String topic) {
		Feed known = this.feeds.get(topic);
		return (known != null) ? known
				: this.feeds.computeIfAbsent(topic, (unknown) -> new Feed(new TopicLog(this.limits.batchBytes())));
	}

	/** A log with its readers. */
	private static final class Feed {

		private final TopicLog log;

		private final Map<Peer, Reader> readers = new LinkedHashMap<>();

		/** The peers that have not answered their invitation. */
		private final Set<Peer> invited = new LinkedHashSet<>();

		/** Those of them that may have subscribed before the first message. */
		private final Set<Peer> awaited = new LinkedHashSet<>();

		private final Batching batching;

		private Feed(TopicLog log) {
			this.log = log;
			this.batching = new Batching(log);
		}

		private boolean invite(Peer peer, String topic) {
			boolean unknown = !this.readers.containsKey(peer) && this.invited.add(peer);
			if (unknown) {
				peer.send(new Invitation(topic));
			}
			return unknown;
		}

		private void endInvitation(Peer peer) {
			this.invited.remove(peer);
			this.awaited.remove(peer);
		}

		private void push(boolean last) {
			for (Reader reader : this.readers.values()) {
				reader.push(this.batching.released(), last);
			}
		}

		private boolean isAwaited(long position) {
			return this.readers.values().stream().anyMatch((reader) -> reader.isAwaited(position))
					|| this.awaited.stream().anyMatch((peer) -> peer.reachable);
		}

	}

}
