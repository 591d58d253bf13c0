package io.clusterboot.internal.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.time.Lateness;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.NodeMonitor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the members that are reachable, but to which this node cannot open a
 * conversation. The failure detector misses them, as a link works whichever side has
 * dialled it.
 * <p>
 * After a failed dial, the member is dialled in rounds until it answers, even if there is
 * nothing to send. It is reported if that still fails after twice the time in which the
 * failure detector notices a crash. Time is counted in rounds, so a pause of this node
 * does not count. There are no rounds while all dials succeed. Thread-safe.
 */
public final class Callability implements NodeMonitor {

	/** The time between two rounds. */
	public static final Duration ROUND = Duration.ofMillis(2 * Pacing.ROUND.ms());

	static final int ROUNDS_BETWEEN_WARNINGS = 150;

	/** A node that is cut off from a large cluster dials its members in turns. */
	static final int DIALS_PER_ROUND = 16;

	private final Map<NodeId, Failure> failures = new TreeMap<>();

	private final Supplier<ClusterState> state;

	private final Consumer<ConversationHello> dial;

	private final Executor nextRound;

	private final Logger logger;

	private final Timing timing;

	private long round;

	/** Whether there are rounds, as a dial has failed. */
	private volatile boolean running;

	/**
	 * Creates a monitor.
	 * @param state returns the present state of this node
	 * @param dial tries a conversation, whose result arrives at this monitor
	 * @param nextRound runs a task after {@link #ROUND}, on a thread that may log
	 */
	public Callability(Timing timing, Supplier<ClusterState> state, Consumer<ConversationHello> dial,
			Executor nextRound, Logger logger) {
		this.state = state;
		this.dial = dial;
		this.nextRound = nextRound;
		this.logger = logger;
		this.timing = timing;
	}

	@Override
	public synchronized void onDialFailed(NodeId member, String cause) {
		Failure failure = this.failures.get(member);
		if (failure == null || (failure.answered && !failure.reported)) {
			failure = new Failure(member, this.round);
			this.failures.put(member, failure);
		}
		failure.cause = Printable.of(cause);
		failure.answered = false;
		failure.reported |= this.round - failure.firstRound > this.timing.brokenConnection() / ROUND.toMillis();
		scheduleRound();
	}

	@Override
	public synchronized void onDialAnswered(NodeId member) {
		Failure failure = this.failures.get(member);
		if (failure != null) {
			failure.answered = true;
		}
	}

	/** Returns why the last dial to a member failed; null if it did not. */
	public synchronized @Nullable String lastFailure(NodeId member) {
		Failure failure = this.failures.get(member);
		return (failure != null && !failure.answered) ? failure.cause : null;
	}

	/** Takes no lock while all dials succeed, as the health calls it. */
	public List<UncallableMember> reported() {
		return this.running ? findReported() : List.of();
	}

	private synchronized List<UncallableMember> findReported() {
		ClusterState state = this.state.get();
		return this.failures.values()
			.stream()
			.filter((failure) -> failure.reported && !failure.answered && shouldAnswer(failure.member, state))
			.map((failure) -> failure.report(this.timing.lateness()))
			.toList();
	}

	private static boolean shouldAnswer(NodeId id, ClusterState state) {
		return state.member(id)
			.filter(Member::reachable)
			.filter((member) -> member.status().compareTo(MemberStatus.UP) <= 0)
			.isPresent();
	}

	private void scheduleRound() {
		if (!this.running && !this.failures.isEmpty()) {
			this.running = true;
			this.nextRound.execute(this::onRound);
		}
	}

	/** Logs and dials without the lock, for which event loops wait. */
	private void onRound() {
		List<Runnable> actions = new ArrayList<>();
		synchronized (this) {
			ClusterState state = this.state.get();
			this.round++;
			this.failures.values().removeIf((failure) -> isOver(failure, state, actions));
			this.failures.values().forEach((failure) -> warnIfDue(failure, actions));
			ClusterId cluster = state.clusterId();
			if (cluster != null) {
				for (Failure failure : nextToDial()) {
					failure.dialledRound = this.round;
					actions.add(() -> this.dial.accept(new ConversationHello(cluster, state.self(), failure.member)));
				}
			}
			this.running = !this.failures.isEmpty();
			if (this.running) {
				this.nextRound.execute(this::onRound);
			}
		}
		actions.forEach(Runnable::run);
	}

	private boolean isOver(Failure failure, ClusterState state, List<Runnable> actions) {
		boolean answered = failure.answered;
		boolean over = answered || !shouldAnswer(failure.member, state);
		if (over && failure.warningRound > 0) {
			actions.add(() -> this.logger.info(
					answered ? "This member can connect to {} again"
							: "This member no longer tries to connect to {}: it is leaving, is unreachable or is gone",
					failure.member.address()));
		}
		return over;
	}

	private void warnIfDue(Failure failure, List<Runnable> actions) {
		if (failure.reported
				&& (failure.warningRound == 0 || this.round - failure.warningRound >= ROUNDS_BETWEEN_WARNINGS)) {
			failure.warningRound = this.round;
			UncallableMember report = failure.report(this.timing.lateness());
			actions.add(() -> this.logger.warn("{}", report.describe()));
		}
	}

	private List<Failure> nextToDial() {
		return this.failures.values()
			.stream()
			.sorted(Comparator.comparingLong((failure) -> failure.dialledRound))
			.limit(DIALS_PER_ROUND)
			.toList();
	}

	/** The failed dials to one member. */
	private static final class Failure {

		private final NodeId member;

		private final Instant since = Instant.now();

		private final long firstRound;

		private long dialledRound;

		/** The round of the last warning; 0 before the first one. */
		private long warningRound;

		private String cause = "";

		private boolean reported;

		/** Whether the last dial has succeeded. The next round ends the failure. */
		private boolean answered;

		private Failure(NodeId member, long round) {
			this.member = member;
			this.firstRound = round;
			this.dialledRound = round;
		}

		private UncallableMember report(Lateness lateness) {
			return new UncallableMember(this.member, this.since, this.cause,
					lateness.explainOr(UncallableMember.ADVICE));
		}

	}

}
