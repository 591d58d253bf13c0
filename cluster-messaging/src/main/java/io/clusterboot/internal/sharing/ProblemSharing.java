package io.clusterboot.internal.sharing;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import org.slf4j.event.Level;

/**
 * Sends the problems of this node to all members for as long as it has some, and keeps
 * theirs. So a healthy cluster sends nothing, and the endpoint waits for no member. As
 * problems come with load, a larger cluster repeats them less often.
 */
public final class ProblemSharing implements AutoCloseable {

	private static final String HANDLER = "clusterboot.problems";

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final int MAX_SENT = 10;

	/** This many members share a problem of one type, and begin to in one tick. */
	private static final int MAX_REPORTERS = 5;

	/** A report expires, because the empty one that withdraws it can be lost. */
	private static final int EXPIRY_TICKS = 10;

	/** Two reports are sent within that time. */
	private static final int LONGEST_PAUSE_TICKS = 4;

	/** The pause grows by one tick for this number of members. */
	private static final int MEMBERS_PER_TICK = 10;

	private final Notices notices = new Notices();

	private final Map<NodeId, Report> reports = new ConcurrentHashMap<>();

	private final Cluster cluster;

	private final Problems problems;

	private final Messenger messenger;

	private final Runnable handler;

	private boolean hadProblems;

	private int ticksSinceSent;

	private int ticksWithProblems;

	public ProblemSharing(Cluster cluster, Problems problems, Messenger messenger) {
		this.cluster = cluster;
		this.problems = problems;
		this.messenger = messenger;
		this.handler = messenger.handle(HandlerRegistration.of(HANDLER, (message) -> {
			this.reports.put(message.sender(), new Report(Finding.parse((String) message.payload()), 0));
			return "";
		}, String.class).runningOnEventLoop());
	}

	/** Returns the problems of this node, the fatal ones first. */
	public static List<Finding> describe(Problems problems) {
		return problems.current()
			.stream()
			.sorted(Comparator.comparing((problem) -> !problem.type().fatal()))
			.map((problem) -> new Finding(problem.type(), problem.message()))
			.toList();
	}

	public List<Finding> reportedBy(NodeId member) {
		Report report = this.reports.get(member);
		return (report != null) ? report.problems() : List.of();
	}

	/**
	 * Sends what is due. One thread calls it.
	 * @return whether any member has problems, so that the next call is due in a second
	 */
	public boolean tick() {
		if (this.reports.isEmpty() && !this.hadProblems && this.problems.current().isEmpty()) {
			return false;
		}
		this.reports.replaceAll((member, report) -> new Report(report.problems(), report.ticks() + 1));
		this.reports.values().removeIf((report) -> report.ticks() >= EXPIRY_TICKS);
		List<Member> members = this.cluster.state().members();
		String text = Finding.format(toShare(members));
		boolean hasProblems = !text.isEmpty();
		int pause = Math.min(LONGEST_PAUSE_TICKS, 1 + members.size() / MEMBERS_PER_TICK);
		if (hasProblems != this.hadProblems || (hasProblems && ++this.ticksSinceSent >= pause)) {
			this.ticksSinceSent = 0;
			for (Member member : members) {
				if (member.reachable() && !member.id().equals(this.cluster.self())) {
					send(member.id(), text);
				}
			}
		}
		this.hadProblems = hasProblems;
		return true;
	}

	/**
	 * All members may have the same problem, as in a split. So they begin to share it in
	 * turns, and only until a few have done that.
	 */
	private List<Finding> toShare(List<Member> members) {
		List<Finding> own = describe(this.problems);
		this.ticksWithProblems = own.isEmpty() ? 0 : this.ticksWithProblems + 1;
		List<NodeId> before = members.stream()
			.map(Member::id)
			.takeWhile((id) -> !id.equals(this.cluster.self()))
			.toList();
		if (this.ticksWithProblems <= Math.min(EXPIRY_TICKS, before.size() / MAX_REPORTERS)) {
			return List.of();
		}
		return own.stream()
			.filter((problem) -> countReporters(before, problem) < MAX_REPORTERS)
			.limit(MAX_SENT)
			.toList();
	}

	private long countReporters(List<NodeId> members, Finding problem) {
		return members.stream()
			.filter((member) -> reportedBy(member).stream().anyMatch((other) -> other.state().equals(problem.state())))
			.count();
	}

	/** It asks, because a tell is a dead letter at a member of an earlier version. */
	private void send(NodeId to, String text) {
		Future<?> unused = this.messenger.ask(to, HANDLER, text, Map.of(), String.class, TIMEOUT)
			.exceptionally((failure) -> {
				boolean lasting = failure instanceof UndeliveredException undelivered
						&& undelivered.reason() == UndeliveredException.Reason.PAYLOAD_TOO_LARGE;
				this.notices.log(lasting ? Level.WARN : Level.DEBUG, "membership.problems-unsent",
						"Another member does not show the problems of this node: " + failure.getMessage());
				return "";
			});
	}

	@Override
	public void close() {
		this.handler.run();
	}

	private record Report(List<Finding> problems, int ticks) {
	}

}
