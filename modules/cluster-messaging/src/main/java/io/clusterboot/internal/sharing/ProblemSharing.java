package io.clusterboot.internal.sharing;

import java.util.Comparator;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

/**
 * Sends the problems of this node to all members for as long as it has some, and keeps
 * theirs. So a healthy cluster sends nothing, and the endpoint waits for no member.
 */
public final class ProblemSharing implements AutoCloseable {

	private static final int MAX_SENT = 10;

	/** This many members share a problem of one type, and begin to in one tick. */
	private static final int MAX_REPORTERS = 5;

	/** The longest wait for the turn of a member. */
	private static final int MAX_WAITING_TICKS = 10;

	private final Cluster cluster;

	private final Problems problems;

	private final Timer timer;

	private final SharedState<String> reports;

	private volatile @Nullable String own;

	private int ticksWithProblems;

	public ProblemSharing(Cluster cluster, Problems problems, Messenger messenger) {
		this.cluster = cluster;
		this.problems = problems;
		this.timer = NodeServices.of(cluster).newTimer();
		this.reports = new SharedState<>(cluster, messenger, this.timer, "problems", String.class,
				SharedState.Pace.USUAL);
	}

	/** Returns the problems of this node, the fatal ones first. */
	public static List<Finding> describe(Problems problems) {
		return problems.current()
			.stream()
			.sorted(Comparator.comparing((problem) -> !problem.type().fatal()))
			.map((problem) -> new Finding(Finding.nameOf(problem.type().name()), problem.message()))
			.toList();
	}

	public List<Finding> reportedBy(NodeId member) {
		String report = this.reports.valueOf(member);
		return (report != null) ? Finding.parse(report) : List.of();
	}

	/**
	 * Shows the present problems. One thread calls it.
	 * @return whether this member has problems, so that the next call is due in a second
	 */
	public boolean tick() {
		boolean hadProblems = this.own != null;
		String text = Finding.format(toShare(this.cluster.state().members()));
		this.own = text.isEmpty() ? null : text;
		if (hadProblems && text.isEmpty()) {
			this.reports.sendOnce("");
		}
		else if (!hadProblems && !text.isEmpty()) {
			this.reports.show(() -> this.own);
		}
		return this.ticksWithProblems > 0;
	}

	/**
	 * All members may have the same problem, as in a split. So they begin to share it in
	 * turns, and only until a few have done that.
	 */
	private List<Finding> toShare(List<Member> members) {
		List<Finding> own = describe(this.problems);
		this.ticksWithProblems = own.isEmpty() ? 0 : this.ticksWithProblems + 1;
		if (own.isEmpty()) {
			return own;
		}
		List<NodeId> before = members.stream()
			.map(Member::id)
			.takeWhile((id) -> !id.equals(this.cluster.self()))
			.toList();
		if (this.ticksWithProblems <= Math.min(MAX_WAITING_TICKS, before.size() / MAX_REPORTERS)) {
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

	@Override
	public void close() {
		this.reports.close();
		this.timer.close();
	}

}
