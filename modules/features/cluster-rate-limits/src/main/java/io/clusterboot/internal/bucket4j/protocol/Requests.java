package io.clusterboot.internal.bucket4j.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Answer;
import org.jspecify.annotations.Nullable;

/**
 * The frames that await an answer, and for how many ticks their hosts have been silent. A
 * host that still answers earlier frames is busy and not silent. Otherwise a flood would
 * move its bucket to a substitute, which grants the limit again.
 */
final class Requests {

	/** The id of a frame that awaits no answer. */
	static final long NO_ID = 0;

	private final Map<Long, Request> open = new LinkedHashMap<>();

	private final Map<NodeId, Progress> progress = new HashMap<>();

	private long lastId = NO_ID;

	/**
	 * Adds a request, and returns its id.
	 * @param patience the ticks of silence after which it is abandoned
	 * @param onEnd receives the answer, or null if the request is abandoned
	 */
	long add(NodeId host, long tick, long patience, Consumer<@Nullable Answer> onEnd) {
		this.lastId++;
		this.open.put(this.lastId, new Request(this.lastId, host, tick, patience, onEnd));
		return this.lastId;
	}

	void onAnswer(NodeId from, Answer answer, long tick) {
		Request request = this.open.remove(answer.id());
		if (request != null) {
			this.progress.put(from, new Progress(answer.id(), tick));
			request.onEnd().accept(answer);
		}
	}

	/** Returns the hosts that have been silent for a number of ticks. */
	List<NodeId> silentFor(long ticks, long tick) {
		return this.open.values()
			.stream()
			.filter((request) -> silenceOf(request, tick) >= ticks)
			.map(Request::host)
			.distinct()
			.toList();
	}

	int count() {
		return this.open.size();
	}

	/** Frames keep their order, so a request that a later one has overtaken is lost. */
	private long silenceOf(Request request, long tick) {
		Progress last = this.progress.get(request.host());
		long busyUntil = (last != null && last.answeredId() < request.id()) ? last.tick() : 0;
		return tick - Math.max(request.sentAt(), busyUntil);
	}

	/** Ends the requests that have lost their patience or their host. */
	void abandon(long tick, Predicate<NodeId> available) {
		this.progress.keySet().removeIf(available.negate());
		List<Request> abandoned = new ArrayList<>(this.open.values());
		abandoned
			.removeIf((request) -> available.test(request.host()) && silenceOf(request, tick) < request.patience());
		abandoned.forEach((request) -> this.open.remove(request.id()));
		abandoned.forEach((request) -> request.onEnd().accept(null));
	}

	private record Request(long id, NodeId host, long sentAt, long patience, Consumer<@Nullable Answer> onEnd) {
	}

	private record Progress(long answeredId, long tick) {
	}

}
