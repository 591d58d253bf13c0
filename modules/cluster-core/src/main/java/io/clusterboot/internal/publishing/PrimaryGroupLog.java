package io.clusterboot.internal.publishing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.GroupSettings;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.internal.state.VoterSet;
import io.clusterboot.internal.time.Lateness;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs three conditions of the group of this node: the group is not primary, its keys
 * wait, or members have different settings. A condition is logged after a few seconds,
 * and repeatedly while it lasts. Used by the event thread.
 */
final class PrimaryGroupLog {

	/**
	 * How long a condition lasts before it is logged. A new leader, the vote of a witness
	 * or the start of several members takes less. After this time it is also known
	 * whether a missing seed node refuses connections.
	 */
	private static final Duration FIRST_REPORT = Duration.ofSeconds(4);

	/**
	 * How often a condition is checked again. A longer delay would keep the objects of a
	 * closed application in memory.
	 */
	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

	/** Minimum time before the same line is repeated. */
	private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);

	/** Maximum number of nodes in a line. */
	private static final int MAX_NAMES = 20;

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

	private static final DateTimeFormatter DATE_AND_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

	private final Logger logger;

	private final Clock clock;

	private final BiConsumer<Duration, Runnable> timer;

	private final Lateness lateness;

	private @Nullable ClusterId clusterId;

	private Group group = Group.NONE;

	private List<Member> members = List.of();

	/** Whether the group has been primary since this node joined the cluster. */
	private boolean wasPrimary;

	private @Nullable Condition outage;

	/** The missing seed nodes whose votes have expired during the outage. */
	private final List<Voter> expired = new ArrayList<>();

	private @Nullable Condition difference;

	private @Nullable Condition keyWait;

	private String keyWaitText = "";

	/**
	 * The start of a wait that was logged. It outlasts the loss of the leader and a
	 * merge, because neither lets jobs run.
	 */
	private @Nullable Instant keysWaitSince;

	/**
	 * Creates a log.
	 * @param clock the time of day
	 * @param timer runs a task after a delay, on the event thread
	 */
	PrimaryGroupLog(Logger logger, Clock clock, BiConsumer<Duration, Runnable> timer, Lateness lateness) {
		this.lateness = lateness;
		this.logger = logger;
		this.clock = clock;
		this.timer = timer;
	}

	void observe(ClusterState state) {
		if (!Objects.equals(state.clusterId(), this.clusterId)) {
			this.clusterId = state.clusterId();
			this.group = Group.NONE;
			this.wasPrimary = false;
			this.outage = null;
			this.difference = null;
		}
		if (this.clusterId != null) {
			Group before = this.group;
			this.group = state.group();
			this.members = state.members();
			observePrimary(before);
			observeSettings(before);
		}
		observeKeys(state);
	}

	private void observeKeys(ClusterState state) {
		if (state.keysWait()) {
			this.keyWaitText = KeyWait.describe(state);
			if (this.keyWait == null) {
				this.keyWait = begin(this::reportKeyWait);
			}
			return;
		}
		this.keyWait = null;
		if (this.keysWaitSince != null && state.leader() != null) {
			this.logger.info("Jobs and locks no longer wait, after {}", timeSince(this.keysWaitSince));
			this.keysWaitSince = null;
		}
	}

	private void reportKeyWait(Condition wait) {
		Level level = (wait.written == null) ? Level.WARN : Level.ERROR;
		if (wait.isDue(this.keyWaitText, this.clock.instant())) {
			this.keysWaitSince = Objects.requireNonNullElse(this.keysWaitSince, wait.since);
			this.logger.atLevel(level).log(this.keyWaitText);
		}
	}

	private void observePrimary(Group before) {
		Condition outage = this.outage;
		if (outage != null) {
			List<NodeAddress> voters = addresses(this.group.voters());
			before.missingVoters()
				.stream()
				.filter((voter) -> !voters.contains(voter.address()))
				.forEach(this.expired::add);
		}
		if (!this.group.primary()) {
			if (outage == null) {
				this.expired.clear();
				this.outage = begin(this::reportOutage);
			}
			return;
		}
		if (outage != null) {
			onOutageEnded(outage);
		}
		this.outage = null;
		this.wasPrimary = true;
	}

	private void reportOutage(Condition outage) {
		boolean first = outage.written == null;
		// The formation of a cluster takes some time, so the first line is not a warning.
		boolean forming = first && !this.wasPrimary;
		Instant takeOver = takeOverAt(this.group);
		String situation = situation(takeOver);
		if (!outage.isDue(situation, this.clock.instant())) {
			return;
		}
		if (forming) {
			outage.repeatAt = Instant.MIN;
		}
		boolean endsByItself = takeOver != null || mode(this.group) != QuorumMode.SEEDS;
		Level level = (first || endsByItself) ? Level.WARN : Level.ERROR;
		String start = this.wasPrimary ? (first ? "No longer" : "Still not") : "Not yet";
		// late votes and renewals explain the outage, unless seed nodes are missing
		String next = this.group.missingVoters().isEmpty() ? this.lateness.explainOr(situation) : situation;
		this.logger.atLevel(forming ? Level.INFO : level)
			.log("{} in the primary group: {}. This member continues to serve, without a leader. {}", start, cause(),
					next);
	}

	private String cause() {
		if (this.group.voters().isEmpty()) {
			return "no member holds the lease at the witness";
		}
		return (this.wasPrimary && this.group.missingVoters().isEmpty())
				? "all seed nodes are members, but their votes have not reached a leader in time" : presentVoters();
	}

	private void onOutageEnded(Condition outage) {
		if (!this.expired.isEmpty()) {
			logTakeOver(this.expired);
		}
		else if (outage.written != null) {
			boolean witness = mode(this.group) == QuorumMode.WITNESS && !this.group.missingVoters().isEmpty();
			this.logger.info("In the primary group {}after {}: {}{}", this.wasPrimary ? "again " : "",
					timeSince(outage.since), presentVoters(), witness ? ", and the witness votes for it" : "");
		}
	}

	private void logTakeOver(List<Voter> expired) {
		boolean one = expired.size() == 1;
		String nodes = names(addresses(expired));
		if (expired.stream().allMatch(this::isNotRunning)) {
			this.logger.info("This group is the primary one: {} {} not running", nodes, one ? "is" : "are");
			return;
		}
		boolean refused = expired.stream().allMatch((voter) -> voter.state() == Voter.State.REFUSES);
		Instant since = expired.stream()
			.map(Voter::since)
			.filter(Objects::nonNull)
			.max(Comparator.naturalOrder())
			.orElseGet(this.clock::instant);
		this.logger.atLevel(refused ? Level.WARN : Level.ERROR)
			.log("This group takes over: {} {} {} for {}. If {} still running, two groups have a leader now: "
					+ "stop {}, or restore the connection", nodes, one ? "has" : "have",
					refused ? "refused connections" : "been missing", timeSince(since), one ? "it is" : "they are",
					one ? "it" : "them");
	}

	/**
	 * Whether a seed node with an expired vote is not running on this machine, so that no
	 * other group can exist. If it was missing only for a moment, its port refused a
	 * connection, which expires the vote before a snapshot shows the refusal.
	 */
	private boolean isNotRunning(Voter expired) {
		Instant since = expired.since();
		boolean refused = expired.state() == Voter.State.REFUSES
				|| (since != null && this.clock.instant().isBefore(since.plus(FIRST_REPORT)));
		return refused && expired.address().isLoopback();
	}

	private void observeSettings(Group before) {
		GroupSettings old = before.settings();
		GroupSettings settings = this.group.settings();
		if (old != null && settings != null && !settings.equals(old)) {
			this.logger.info("All members use new settings: {}", String.join(", ", changes(old, settings)));
		}
		if (this.group.wanted().isEmpty()) {
			this.difference = null;
		}
		else if (this.difference == null) {
			this.difference = begin(this::reportDifference);
		}
	}

	private void reportDifference(Condition difference) {
		// Changes of the line do not matter: in a rolling update, each restart changes
		// it.
		GroupSettings settings = this.group.settings();
		if (settings == null || !difference.isDue("", this.clock.instant())) {
			return;
		}
		Map<NodeAddress, GroupSettings> wanted = this.group.wanted();
		List<String> changes = wanted.values()
			.stream()
			.flatMap((other) -> changes(settings, other).stream())
			.distinct()
			.toList();
		List<NodeAddress> others = this.members.stream()
			.map(Member::address)
			.filter((address) -> !wanted.containsKey(address))
			.toList();
		this.logger.info("{} of {} members {} configured with {}. This takes effect once all members want the same{}",
				wanted.size(), this.members.size(), (wanted.size() == 1) ? "is" : "are", String.join(", ", changes),
				others.isEmpty() ? "" : "; the old settings are still wanted by " + names(others));
	}

	private static List<String> changes(GroupSettings before, GroupSettings after) {
		List<String> changes = new ArrayList<>();
		if (after.observers() != before.observers()) {
			changes.add("clusterboot.failure-detector.observers=" + after.observers());
		}
		if (after.quorum() != before.quorum()) {
			changes.add("clusterboot.quorum.mode=" + after.quorum().name().toLowerCase(Locale.ROOT));
		}
		if (!after.seedNodes().equals(before.seedNodes())) {
			changes.add("clusterboot.seed-nodes="
					+ String.join(",", after.seedNodes().stream().map(NodeAddress::toString).toList()));
		}
		return changes;
	}

	/** Starts to log a condition, until it has ended. */
	private Condition begin(Consumer<Condition> report) {
		Condition condition = new Condition(this.clock.instant());
		this.timer.accept(FIRST_REPORT, () -> check(condition, report));
		return condition;
	}

	private void check(Condition condition, Consumer<Condition> report) {
		if (condition == this.outage || condition == this.keyWait || condition == this.difference) {
			report.accept(condition);
			this.timer.accept(CHECK_INTERVAL, () -> check(condition, report));
		}
	}

	private String presentVoters() {
		int all = this.group.voters().size();
		if (all == 0) {
			return "its leader holds the lease at the witness";
		}
		int present = all - this.group.missingVoters().size();
		return present + " of " + all + " seed nodes " + ((present == 1) ? "is" : "are") + " in this group";
	}

	/** Describes the missing seed nodes, and how the outage ends. */
	private String situation(@Nullable Instant takeOver) {
		List<Voter> missing = this.group.missingVoters();
		if (this.group.voters().isEmpty() && mode(this.group) == QuorumMode.WITNESS) {
			return "This group takes over when the witness answers and the lease of the former leader has expired. "
					+ "If this lasts, a node that this group cannot join may hold the lease: check the network and the secret. "
					+ "If all members outside this group have certainly ended, use take-over";
		}
		if (missing.isEmpty()) {
			return "The members have not agreed on a leader yet: see blockedBy at /actuator/cluster";
		}
		List<String> reasons = missing.stream().map((voter) -> voter.address() + switch (voter.state()) {
			case REFUSES -> " refuses connections";
			case SILENT -> " does not answer";
			case VOTES_HERE, VOTES_ELSEWHERE ->
				" answers, but is not a member of this group (restart it if it has left)";
		}).toList();
		String next;
		if (takeOver != null) {
			ZonedDateTime time = takeOver.atZone(this.clock.getZone());
			boolean today = time.toLocalDate().equals(LocalDate.now(this.clock));
			next = "This group takes over at " + time.format(today ? TIME : DATE_AND_TIME)
					+ ", but jobs and locks keep waiting unless clusterboot.quorum.keys-after-expiry is true. "
					+ KeyWait.REMEDY + ". " + KeyWait.SCALE_DOWN;
		}
		else if (mode(this.group) == QuorumMode.WITNESS) {
			next = "This group takes over with the vote of the witness, or when all seed nodes are back";
		}
		else {
			next = "This group does not take over automatically. " + KeyWait.REMEDY + ". " + KeyWait.SCALE_DOWN;
		}
		return String.join(", ", reasons) + ". " + next;
	}

	/** Returns when enough votes will have expired; null if that is unknown. */
	private static @Nullable Instant takeOverAt(Group group) {
		if (mode(group) != QuorumMode.SEEDS) {
			return null;
		}
		List<NodeAddress> missing = addresses(group.missingVoters());
		List<NodeAddress> left = new ArrayList<>(addresses(group.voters()));
		List<Voter> expiring = group.missingVoters()
			.stream()
			.filter((voter) -> voter.expiresAt() != null)
			.sorted(Comparator.comparing(Voter::expiresAt))
			.toList();
		for (Voter voter : expiring) {
			left.remove(voter.address());
			if (new VoterSet(QuorumMode.SEEDS, left).isMajority((address) -> !missing.contains(address),
					(address) -> true, false)) {
				return voter.expiresAt();
			}
		}
		return null;
	}

	private static QuorumMode mode(Group group) {
		return (group.settings() != null) ? group.settings().quorum() : QuorumMode.SEEDS;
	}

	private static List<NodeAddress> addresses(List<Voter> voters) {
		return voters.stream().map(Voter::address).toList();
	}

	private static String names(List<NodeAddress> addresses) {
		int last = Math.min(addresses.size() - 1, MAX_NAMES);
		String first = String.join(", ", addresses.subList(0, last).stream().map(NodeAddress::toString).toList());
		String end = (last < MAX_NAMES) ? addresses.get(last).toString() : (addresses.size() - last) + " more";
		return first.isEmpty() ? end : first + " and " + end;
	}

	private String timeSince(Instant start) {
		Duration duration = Duration.between(start, this.clock.instant());
		return (duration.toSeconds() < 120) ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
	}

	/** A condition and its last line. */
	private static final class Condition {

		private final Instant since;

		private @Nullable String written;

		private Instant repeatAt = Instant.MIN;

		private Condition(Instant since) {
			this.since = since;
		}

		/** Returns whether to log a text: it is new, or its last line was long ago. */
		private boolean isDue(String text, Instant now) {
			if (text.equals(this.written) && now.isBefore(this.repeatAt)) {
				return false;
			}
			this.written = text;
			this.repeatAt = now.plus(REPEAT_INTERVAL);
			return true;
		}

	}

}
