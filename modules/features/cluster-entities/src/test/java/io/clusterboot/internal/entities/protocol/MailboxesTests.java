package io.clusterboot.internal.entities.protocol;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.time.Timings;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the mailboxes and the placement of a single host, under virtual time. */
class MailboxesTests {

	private final List<Reply> refusals = new ArrayList<>();

	private final List<Lock> locks = new ArrayList<>();

	private final Set<String> heldElsewhere = new HashSet<>();

	private ShardAnnouncement.Content announced;

	private Mailboxes mailboxes;

	private HostedType type;

	private Placement placement;

	private boolean leaseValid = true;

	private long now;

	@BeforeEach
	void useDefaults() {
		use(MailboxLimits.DEFAULT);
	}

	@Test
	void theShardOfAnIdNeverChanges() {
		assertThat(Stream.of("a", "lot-12", "K\u00f6ln", "\uD83D\uDE00", "x".repeat(255)).map(Shards::of))
			.containsExactly(170, 148, 124, 234, 149);
	}

	@Test
	void aFullMailboxRefusesOnlyItsOwnCalls() {
		IntStream.range(0, 10_000).forEach((i) -> call("hot", 0, 1));
		assertThat(reasons()).hasSize(9000).containsOnly(Reason.QUEUE_FULL);
		IntStream.range(0, 100).forEach((i) -> call("large", 0, 1 << 20));
		call("other", 0, 1 << 20);
		assertThat(runAll()).contains("CALL other").filteredOn("CALL large"::equals).hasSize(16);
	}

	@Test
	void theLongestIdleInstanceMakesRoom() {
		use(new MailboxLimits(2, 10, 1000, 1, 1));
		Stream.of("a", "b", "a").forEach(this::serve);
		assertThat(serve("c")).containsExactly("PASSIVATE b", "ACTIVATE c", "CALL c");
	}

	@Test
	void submittedTasksKeepAnInstanceFromBecomingIdle() {
		serve("a");
		Mailbox mailbox = mailboxOf("a");
		advance(59_000);
		this.mailboxes.onTask(mailbox, mailbox.instance, new Task(true), this.now);
		assertThat(runAll()).containsExactly("CALL a");
		advance(59_000);
		assertThat(runAll()).isEmpty();
		advance(1000);
		assertThat(runAll()).containsExactly("PASSIVATE a");
	}

	@Test
	void aTaskThatOutlastsTheIdleTimeoutDoesNotCostTheNextOne() {
		serve("a");
		Mailbox mailbox = mailboxOf("a");
		this.mailboxes.onTask(mailbox, mailbox.instance, new Task(true), this.now);
		Turn slow = next();
		advance(60_000);
		this.mailboxes.onTask(mailbox, mailbox.instance, new Task(true), this.now);
		this.mailboxes.onEnded(slow, null, this.now);
		assertThat(runAll()).containsExactly("CALL a");
	}

	@Test
	void timersDoNotKeepAnInstanceFromBecomingIdle() {
		serve("a");
		Mailbox mailbox = mailboxOf("a");
		advance(59_000);
		this.mailboxes.onTimer(mailbox, mailbox.instance, new Task(false), this.now);
		assertThat(runAll()).containsExactly("CALL a");
		advance(1000);
		assertThat(runAll()).containsExactly("PASSIVATE a");
	}

	@Test
	void aBlockedPassivationDelaysNoActivation() {
		use(new MailboxLimits(2, 10, 1000, 2, 2));
		Stream.of("a", "b").forEach(this::serve);
		call("c", 0, 1);
		assertThat(name(next())).isEqualTo("PASSIVATE a");
		advance(25);
		assertThat(runAll()).containsExactly("PASSIVATE b", "ACTIVATE c", "CALL c");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void nothingRemainsOfManyIds() {
		use(new MailboxLimits(100, 10, 1000, 1, 1));
		IntStream.range(0, 5000).forEach((i) -> serve("id-" + i));
		assertThat(mailboxCount()).isEqualTo(100);
		advance(59_999);
		assertThat(runAll()).isEmpty();
		advance(1);
		assertThat(runAll()).hasSize(100);
		assertThat(mailboxCount()).isZero();
	}

	@Test
	void aNestedCallOvertakesCallsThatWaitForRoom() {
		use(new MailboxLimits(10, 10, 1000, 1, 1));
		Stream.of("a", "b").forEach(this::serve);
		begin("a", 0);
		call("b", 0, 1);
		assertThat(next()).isNull();
		assertThat(begin("b", 1).depth()).isOne();
	}

	@Test
	void aFailedActivationFailsItsCallsAndBacksOff() {
		Reply failure = new Reply.Failure("Boom", "");
		for (long pause : List.of(100L, 200L, 400L)) {
			this.refusals.clear();
			call("a", 0, 1);
			this.mailboxes.onEnded(begin("a", 0), failure, this.now);
			assertThat(this.refusals).hasSizeGreaterThan(1).containsOnly(failure);
			assertThat(serve("a")).containsExactly("DISCARD a");
			advance(pause - 1);
			assertThat(next()).isNull();
			advance(1);
		}
		assertThat(runAll()).containsExactly("ACTIVATE a", "CALL a");
	}

	@Test
	void anInstanceThatAsksForItsEndInItsActivationServesOneCall() {
		Turn activation = begin("a", 0);
		this.mailboxes.passivate(activation.mailbox(), activation.instance(), this.now);
		this.mailboxes.onEnded(activation, null, this.now);
		assertThat(runAll()).containsExactly("CALL a", "PASSIVATE a");
	}

	@Test
	void nothingStartsWithoutALeaseOrAfterItsDeadline() {
		serve("a");
		this.leaseValid = false;
		assertThat(serve("a")).isEmpty();
		advance(15_000);
		this.leaseValid = true;
		call("a", 0, 1);
		this.now += 15_000;
		assertThat(runAll()).isEmpty();
		assertThat(reasons()).containsExactly(Reason.NO_ROUTEE, Reason.TIMEOUT);
	}

	@Test
	void anEntityThatIgnoresItsInterruptBlocksOnlyItself() {
		Stream.of("a", neighbour(0)).forEach(this::serve);
		Turn stuck = begin("a", 0);
		this.locks.get(0).lost = true;
		assertThat(serve("a")).containsExactly("DISCARD " + neighbour(0));
		assertThat(stuck.isAborted()).isTrue();
		advance(1500);
		assertThat(this.locks.get(0).released).isFalse();
		advance(500);
		assertThat(serve(neighbour(0))).containsExactly("ACTIVATE " + neighbour(0), "CALL " + neighbour(0));
		this.mailboxes.onEnded(stuck, null, this.now);
		assertThat(runAll()).containsExactly("DISCARD a", "ACTIVATE a", "CALL a");
	}

	@Test
	void aHandOverAdmitsOnlyCallsThatARunningOneMayWaitFor() {
		Stream.of("a", neighbour(0), neighbour(1)).forEach(this::serve);
		Turn outer = begin("a", 0);
		this.placement.drain(0, this.now);
		assertThat(serve(neighbour(0))).isEmpty();
		Turn nested = begin(neighbour(0), 1);
		this.mailboxes.onEnded(outer, null, this.now);
		assertThat(begin(neighbour(1), 1)).isNull();
		assertThat(this.locks.get(0).released).isFalse();
		this.mailboxes.onEnded(nested, null, this.now);
		assertThat(runAll()).hasSize(3).allMatch((turn) -> turn.startsWith("PASSIVATE"));
		assertThat(this.refusals).containsExactly(new Reply.Redirect(null), new Reply.Redirect(null));
		assertThat(this.placement.isDrained()).isTrue();
	}

	@Test
	void theLastHostRetiresItsInstancesAndServesLateCallsUntilItDrains() {
		Stream.of("a", "b").forEach(this::serve);
		this.placement.retire(5000, this.now);
		assertThat(this.placement.isRetired()).isFalse();
		assertThat(serve("a")).containsSubsequence("PASSIVATE a", "ACTIVATE a", "CALL a")
			.contains("PASSIVATE b")
			.hasSize(4);
		assertThat(this.placement.isRetired()).isTrue();
		advance(5000);
		assertThat(serve("a")).containsExactly("CALL a");
		assertThat(this.refusals).isEmpty();
		this.placement.drain(5000, this.now);
		assertThat(runAll()).containsExactly("PASSIVATE a");
		assertThat(this.placement.isDrained()).isTrue();
	}

	@Test
	void aBusyEntityOfTheLastHostDelaysNeitherTheSavingNorTheCallsOfItsNeighbours() {
		Stream.of("a", neighbour(0)).forEach(this::serve);
		Turn busy = begin("a", 0);
		this.placement.retire(5000, this.now);
		assertThat(runAll()).containsExactly("PASSIVATE " + neighbour(0));
		assertThat(serve(neighbour(0))).endsWith("CALL " + neighbour(0));
		assertThat(this.placement.isRetired()).isFalse();
		this.mailboxes.onEnded(busy, null, this.now);
		assertThat(runAll()).containsExactly("PASSIVATE a");
		assertThat(this.placement.isRetired()).isTrue();
	}

	@Test
	void aHostThatHasDrainedDoesNotServeAgainWhenItRetires() {
		this.placement.drain(0, this.now);
		this.placement.retire(0, this.now);
		assertThat(serve("a")).isEmpty();
		assertThat(this.placement.isDrained()).isTrue();
	}

	@Test
	void aDrainThatIsStuckAdmitsNestedCallsForAMoment() {
		Stream.of("a", neighbour(0)).forEach(this::serve);
		begin("a", 1);
		this.placement.drain(0, this.now);
		call(neighbour(0), 0, 1);
		assertThat(begin(neighbour(0), 1)).isNull();
		advance(1000);
		assertThat(runAll()).containsExactly("CALL " + neighbour(0));
		advance(50);
		assertThat(begin(neighbour(0), 1)).isNull();
	}

	@Test
	void aStageNeedsNoThreadAndItsContinuationMayCallDuringADrain() {
		use(new MailboxLimits(10, 10, 1000, 1, 1));
		Stream.of("a", neighbour(0)).forEach(this::serve);
		Turn pending = begin("a", 0);
		this.mailboxes.onPending(pending);
		this.placement.drain(0, this.now);
		assertThat(serve(neighbour(0))).isEmpty();
		advance(1000);
		assertThat(runAll()).containsExactly("CALL " + neighbour(0));
		assertThat(this.mailboxes.runningTurns()).contains(pending);
	}

	@Test
	void aShutdownKeepsTheLockOfACancelledStageAndRedirectsAtOnce() {
		serve("a");
		Turn pending = begin("a", 0);
		this.mailboxes.onPending(pending);
		call("a", 0, 1);
		this.placement.abort(this.now);
		assertThat(this.refusals).containsExactly(new Reply.Redirect(null));
		this.mailboxes.onEnded(pending, null, this.now);
		assertThat(runAll()).containsExactly("DISCARD a");
		advance(60_000);
		assertThat(this.locks.get(0).released).isFalse();
	}

	@Test
	void aTypeWithBlockedCallsAndActivationsDelaysNoOther() {
		use(new MailboxLimits(1000, 10, 1000, 1, 1));
		IntStream.range(0, 20).forEach((i) -> serve("id-" + i));
		IntStream.range(0, 40).forEach((i) -> call("id-" + i, (i % 20 < 2) ? 0 : 1, 1));
		assertThat(beginAll()).isEqualTo(2 * (1 + 16));
		useType("Device");
		assertThat(serve("a")).containsExactly("ACTIVATE a", "CALL a");
		call("b", 1, 1);
		assertThat(runAll()).containsExactly("ACTIVATE b", "CALL b");
	}

	@Test
	void aTypeThatFillsTheQueueLeavesHalfAsMuchToTheNext() {
		use(new MailboxLimits(1000, 10, 1000, 1, 1));
		for (int expected : List.of(100, 50, 25)) {
			useType("Type" + expected);
			IntStream.range(0, 1000).forEach((i) -> call("id-" + i, 0, 10));
			assertThat(this.type.statistics().queued()).isEqualTo(expected);
		}
	}

	@Test
	void aTypeWhoseInstancesNeverEndLeavesRoomAndIdleEndingsToAnother() {
		use(new MailboxLimits(600, 10, 1000, 1, 1));
		IntStream.range(0, 600).forEach((i) -> serve("id-" + i));
		advance(60_000);
		assertThat(beginAll()).isOne();
		advance(1000);
		call("waits for room", 0, 1);
		useType("Device");
		IntStream.range(0, 20).forEach((i) -> assertThat(serve("device-" + i)).contains("CALL device-" + i));
		assertThat(this.type.statistics().entities()).isBetween(5, 6);
		advance(60_000);
		runAll();
		assertThat(this.type.statistics().entities()).isZero();
	}

	@Test
	void typesTakeTurns() {
		serve("a");
		IntStream.range(0, 100).forEach((i) -> call("a", 0, 1));
		useType("Device");
		assertThat(serve("b").subList(0, 4)).contains("CALL a", "CALL b");
	}

	@Test
	void aCallIsAdmittedOnlyAfterTheOneThatItNames() {
		call("a", new Ticket(2, 1), 0, 1);
		call("a", new Ticket(3, 2), 0, 1);
		assertThat(mailboxCount()).isZero();
		call("a", new Ticket(-4, 0), 0, 1);
		runAll();
		call("a", new Ticket(5, -4), 0, 1);
		assertThat(runAll()).containsExactly("CALL a");
		assertThat(this.refusals).hasSize(2).containsOnly(new Reply.Redirect(null));
	}

	@Test
	void aCallThatRunsOrWaitsIsNeverForgotten() {
		serve("a");
		call("a", new Ticket(1, 0), 0, 1);
		call("a", new Ticket(2, 0), 0, 1);
		next();
		IntStream.range(10, 20_000).forEach((i) -> call("id-" + i % 100, new Ticket(i, 0), 0, 1));
		call("a", new Ticket(3, 1), 0, 1);
		call("a", new Ticket(4, 2), 0, 1);
		assertThat(this.refusals).isEmpty();
	}

	@Test
	void aRedirectRevokesTheAdmission() {
		call("a", new Ticket(1, 0), 0, 1);
		Shard shard = this.type.shards.get(Shards.of("a"));
		shard.redirect = new Reply.Redirect(null);
		this.mailboxes.onShardChanged(shard, this.now);
		shard.redirect = null;
		call("a", new Ticket(2, 1), 0, 1);
		assertThat(this.refusals).hasSize(2);
	}

	@Test
	void inAHandOverACallLendsItsDepthToThoseOfItsSender() {
		Stream.of("a", neighbour(0)).forEach(this::serve);
		begin("a", 1);
		this.placement.drain(0, this.now);
		call(neighbour(0), 0, 1);
		call(neighbour(0), new Ticket(1, 0), 1, 1);
		assertThat(next()).isNull();
		call(neighbour(0), new Ticket(2, 1), 3, 1);
		for (long ticket : List.of(1L, 2L)) {
			Turn turn = next();
			assertThat(turn.call().ticket().number()).isEqualTo(ticket);
			assertThat(turn.depth()).isEqualTo(3);
			this.mailboxes.onEnded(turn, null, this.now);
		}
		assertThat(next()).isNull();
	}

	@Test
	void aNewHostAcceptsOffersOneByOneUntilAnActivationHasEnded() {
		NodeId self = new NodeId(new NodeAddress("a", 1), 1);
		NodeId holder = new NodeId(new NodeAddress("b", 1), 1);
		this.placement.onHosts(new Hosts(self, false, false, Set.of(self, holder),
				Map.of(self.address(), self, holder.address(), holder), List.of(self, holder)), this.now);
		BitSet offered = new BitSet();
		offered.set(0, 8);
		offered.stream().forEach((shard) -> this.heldElsewhere.add("Account/" + shard));
		this.placement.onAnnouncement(holder, new ShardAnnouncement(1, 0, false,
				new ShardAnnouncement.Content(false, offered, offered, new BitSet(), null)), this.now);
		advance(0);
		advance(999);
		assertThat(this.announced.accepted().cardinality()).isOne();
		advance(1);
		assertThat(this.announced.accepted().cardinality()).isEqualTo(2);
		Turn activation = begin("a", 0);
		advance(5000);
		assertThat(this.announced.accepted().cardinality()).isEqualTo(2);
		this.mailboxes.onEnded(activation, null, this.now);
		advance(0);
		assertThat(this.announced.accepted()).isEqualTo(offered);
	}

	/** Returns another id in the shard of "a". */
	private static String neighbour(int number) {
		return IntStream.range(0, 100_000)
			.mapToObj(String::valueOf)
			.filter((id) -> Shards.of(id) == Shards.of("a"))
			.skip(number)
			.findFirst()
			.orElseThrow();
	}

	private void use(MailboxLimits limits) {
		this.mailboxes = new Mailboxes(limits, () -> {
		});
		useType("Account");
	}

	private void useType(String name) {
		this.type = this.mailboxes.addType(name, 60_000, false);
		this.placement = new Placement(this.type, this.mailboxes, Hosts.alone(new NodeId(new NodeAddress("a", 1), 1)),
				Timings.usual(), null, new GrantingOutput(), 0);
	}

	private void call(String id, int depth, int bytes) {
		call(id, Ticket.NONE, depth, bytes);
	}

	private void call(String id, Ticket ticket, int depth, int bytes) {
		this.mailboxes.onCall(this.type, id,
				new TestCall(ticket, depth, bytes, this.now + 15_000, false, this.refusals::add), this.now);
	}

	private Turn begin(String id, int depth) {
		call(id, depth, 1);
		return next();
	}

	private long beginAll() {
		return Stream.generate(this::next).takeWhile(Objects::nonNull).count();
	}

	private List<String> serve(String id) {
		call(id, 0, 1);
		return runAll();
	}

	private Turn next() {
		this.placement.tick(this.now);
		return this.mailboxes.next(this.now, (activation) -> new Object());
	}

	private List<String> runAll() {
		List<String> turns = new ArrayList<>();
		for (Turn turn = next(); turn != null; turn = next()) {
			turns.add(name(turn));
			this.mailboxes.onEnded(turn, null, this.now);
		}
		return turns;
	}

	private static String name(Turn turn) {
		return turn.kind() + " " + turn.mailbox().id();
	}

	private void advance(long millis) {
		this.now += millis;
		this.placement.tick(this.now);
		this.mailboxes.tick(this.now);
	}

	private List<Reason> reasons() {
		return this.refusals.stream().map((reply) -> ((Reply.Undelivered) reply).reason()).toList();
	}

	private int mailboxCount() {
		return this.type.shards.stream().mapToInt((shard) -> shard.mailboxes.size()).sum();
	}

	private Mailbox mailboxOf(String id) {
		return this.type.shards.get(Shards.of(id)).mailboxes.get(id);
	}

	private record Task(boolean isActivity) implements Chore {
	}

	private record TestCall(Ticket ticket, int depth, int bytes, long deadline, boolean isTimer,
			Consumer<Reply> onRefused) implements Call {

		@Override
		public void refuse(Reply reply) {
			this.onRefused.accept(reply);
		}

	}

	private final class GrantingOutput implements Placement.Output {

		@Override
		public int maxPayloadBytes() {
			return 1024;
		}

		@Override
		public ShardLock claim(String name) {
			Lock lock = new Lock();
			lock.waits = MailboxesTests.this.heldElsewhere.contains(name);
			MailboxesTests.this.locks.add(lock);
			return lock;
		}

		@Override
		public void send(NodeId to, ShardAnnouncement announcement) {
			assertThat(MailboxesTests.this.heldElsewhere).as("the shards of another host").isNotEmpty();
			MailboxesTests.this.announced = announcement.content();
		}

		@Override
		public void onFailingShardMoved(NodeId to) {
			throw new AssertionError("No id keeps failing next to another host");
		}

		@Override
		public void onMovePostponed(Mailbox busy) {
			throw new AssertionError("There is no other host");
		}

	}

	private final class Lock implements ShardLock {

		private final long token = MailboxesTests.this.locks.size() + 1L;

		private boolean waits;

		private boolean lost;

		private boolean released;

		@Override
		public long token() {
			return this.waits ? 0 : this.token;
		}

		@Override
		public long formerToken() {
			return 0;
		}

		@Override
		public boolean isHeld() {
			return MailboxesTests.this.leaseValid && !this.lost;
		}

		@Override
		public boolean hasLease() {
			return MailboxesTests.this.leaseValid;
		}

		@Override
		public boolean isLost() {
			return this.lost;
		}

		@Override
		public void release() {
			this.released = true;
		}

	}

}
