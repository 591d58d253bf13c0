package io.clusterboot.internal.publishing;

import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.DowningDecidedEvent;
import io.clusterboot.DowningDecision;
import io.clusterboot.Evidence;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberReachableEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.internal.logging.EvidenceText;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.time.Lateness;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs the changes of membership for operators, one line each. Used by the event thread.
 */
final class MembershipLog implements Consumer<ClusterEvent> {

	private static final String SILENT_MEMBER = "If this repeats, check the network, and the processor limit and the "
			+ "garbage collection of that member";

	private final Logger logger;

	private final Lateness lateness;

	private final Notices notices;

	private final PrimaryGroupLog group;

	private boolean inside;

	private long joinedView;

	/**
	 * Creates a log.
	 * @param logger the logger
	 * @param timer runs a task after a delay, on the event thread
	 */
	MembershipLog(Logger logger, BiConsumer<Duration, Runnable> timer, Lateness lateness) {
		this.lateness = lateness;
		this.logger = logger;
		this.notices = new Notices(logger);
		this.group = new PrimaryGroupLog(logger, Clock.systemDefaultZone(), timer, lateness);
	}

	/** Called for each state, after the events that lead to it. */
	void observe(ClusterState state) {
		this.group.observe(state);
	}

	@Override
	public void accept(ClusterEvent event) {
		if (event instanceof MembershipEndedEvent) {
			// The removals of all members follow, and are not logged.
			this.inside = false;
			return;
		}
		if (event instanceof DowningDecidedEvent decided) {
			DowningDecision decision = decided.decision();
			this.logger.warn("Removed {}: {}. {}", decision.down(), decision.reason(), (decision.reachableCount() == 1)
					? "1 member remains" : decision.reachableCount() + " members remain");
			return;
		}
		ClusterState state = event.state();
		if (!this.inside && state.clusterId() != null) {
			this.inside = true;
			this.joinedView = state.view();
			logJoined(state);
		}
		// The line about the join includes the members that were there before.
		if (this.inside && state.view() != this.joinedView) {
			write(event);
		}
	}

	private void logJoined(ClusterState state) {
		int size = state.members().size();
		this.logger.info("{} {} cluster {} ({}): {}, {}", state.self(), (size == 1) ? "formed" : "joined", state.name(),
				state.clusterId(), (size == 1) ? "1 member" : size + " members",
				(state.leader() != null) ? "the leader is " + state.leader() : "no leader yet");
	}

	private void write(ClusterEvent event) {
		if (event instanceof MemberEvent change) {
			MemberStatus previous = change.previousStatus();
			this.logger.info("{} is {}{}", change.member().id(), change.status(),
					(previous != null) ? ", was " + previous : "");
		}
		else if (event instanceof MemberUnreachableEvent change) {
			this.logger.warn("{} is unreachable: {}{}", change.member().id(),
					EvidenceText.of(change.unreachability().evidence().name(), change.unreachability().observedBy()),
					(change.unreachability().evidence() == Evidence.CRASHED) ? ""
							: ". " + this.lateness.explainOr(SILENT_MEMBER));
		}
		else if (event instanceof MemberReachableEvent change) {
			this.logger.info("{} is reachable again", change.member().id());
		}
		else if (event instanceof LeaderChangedEvent change) {
			Member leader = change.leader();
			this.logger.info((leader != null) ? "The leader is " + leader.id() : "There is no leader");
		}
	}

	/** Logs a notice of the node. The lines of each topic are rate-limited. */
	void write(Output.Notice notice) {
		String name = notice.topic().replaceFirst(" .*", "");
		this.notices.log(Level.valueOf(notice.severity().name()), "membership." + name, notice.topic(),
				notice.message() + (name.equals("waiting") ? ownDelay() : ""), null);
	}

	/** Returns the sentences for a warning that a late process causes itself. */
	private String ownDelay() {
		String delay = this.lateness.explainOr("");
		return delay.isEmpty() ? "" : ". " + delay;
	}

	/**
	 * Logs the end of the membership. An internal error has been logged already.
	 * @param rejoinPauseMs the pause before the node rejoins; null if it does not
	 */
	void onTerminated(Output.Terminated termination, @Nullable Long rejoinPauseMs) {
		String message = termination.message();
		switch (termination.cause()) {
			case LEFT -> this.logger.info("{}", capitalize(message));
			case JOIN_TIMEOUT -> this.logger.warn("{}", capitalize(message));
			case REMOVED, DISSOLVED -> {
				if (rejoinPauseMs != null) {
					boolean removed = termination.cause() == Output.Cause.REMOVED;
					this.logger.warn("{}. Rejoining in {} s{}",
							removed ? "Removed from the cluster: " + message : capitalize(message),
							rejoinPauseMs / 1000, removed ? ownDelay() : "");
				}
				else {
					this.logger.warn("No longer a member of the cluster: {}", message);
				}
			}
			case FAILED -> {
			}
		}
	}

	private static String capitalize(String message) {
		return message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1);
	}

}
