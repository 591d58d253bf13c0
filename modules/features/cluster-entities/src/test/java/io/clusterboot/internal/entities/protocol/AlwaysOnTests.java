package io.clusterboot.internal.entities.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.time.Timings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link AlwaysOn}, through the mailboxes of a single host. */
class AlwaysOnTests {

	private static final Reply REFUSED = new Reply.Failure("IOException", "refused");

	private static final int ACTIVATIONS = 4;

	private final Mailboxes mailboxes = new Mailboxes(new MailboxLimits(1000, 10, 1 << 20, 8, ACTIVATIONS), () -> {
	});

	private final HostedType type = this.mailboxes.addType("Device", 60_000, true);

	private final SoleHost host = new SoleHost();

	private final Placement placement = new Placement(this.type, this.mailboxes,
			Hosts.alone(new NodeId(new NodeAddress("a", 1), 1)), Timings.usual(), null, this.host, 0);

	private long now;

	@Test
	void pausesDoubleUpToHalfAMinuteAndEndWithAnInstanceThatLasts() {
		list(List.of("a"));
		List<Long> attempts = new ArrayList<>();
		while (attempts.size() < 12) {
			if (runAll((turn) -> true).contains("ACTIVATE a")) {
				attempts.add(this.now);
			}
			advance(25);
		}
		assertThat(IntStream.range(1, 12).mapToObj((i) -> attempts.get(i) - attempts.get(i - 1))).containsExactly(100L,
				200L, 400L, 800L, 1600L, 3200L, 6400L, 12_800L, 25_600L, 30_000L, 30_000L);
		advance(30_000);
		assertThat(runAll((turn) -> false)).containsExactly("ACTIVATE a", "CALL a");
		assertThat(listed().examples())
			.containsExactly(new EntityStatistics.FailingId("a", 12, "IOException: refused"));
		assertThat(this.type.find("a", this.now)).singleElement()
			.asString()
			.contains("failing", "12 times")
			.endsWith("IOException: refused]");
		assertThat(this.mailboxes.dueAt()).isLessThanOrEqualTo(this.now + 10_000);
		advance(10_000);
		assertThat(next()).isNull();
		assertThat(listed().failing()).isZero();
	}

	@Test
	void retriesThatHangLeaveRoomForOtherIds() {
		List<String> ids = new ArrayList<>(IntStream.range(0, 50).mapToObj((i) -> "dead-" + i).toList());
		list(ids);
		runAll((turn) -> true);
		advance(100);
		assertThat(Stream.generate(this::next).takeWhile(Objects::nonNull)).hasSize(ACTIVATIONS / 2);
		ids.addAll(List.of("b", "c", "d"));
		list(ids);
		assertThat(runAll((turn) -> false)).contains("CALL b", "CALL c", "CALL d").hasSize(6);
	}

	@Test
	void anIdThatHasJustWorkedDoesNotWaitForThoseThatAlwaysFail() {
		list(Stream.concat(Stream.of("a"), IntStream.range(0, 50).mapToObj((i) -> "dead-" + i)).toList());
		runAll((turn) -> !turn.mailbox().id().equals("a"));
		advance(100);
		assertThat(Stream.generate(this::next).takeWhile(Objects::nonNull)).hasSize(ACTIVATIONS / 2);
		runTask("a", REFUSED);
		advance(100);
		assertThat(runAll((turn) -> true)).containsExactly("ACTIVATE a", "DISCARD a");
		advance(200);
		assertThat(runAll((turn) -> false)).containsExactly("ACTIVATE a", "CALL a");
	}

	@Test
	void pausesDoubleAfterFailedTasksUnlessTheInstanceHasWorkedForASecond() {
		list(List.of("a"));
		runAll((turn) -> false);
		List<Long> pauses = new ArrayList<>();
		for (long life : new long[] { 0, 999, 999, 1000, 1000, 0 }) {
			advance(life);
			runTask("a", null);
			runTask("a", REFUSED);
			long failedAt = this.now;
			while (runAll((turn) -> false).isEmpty()) {
				advance(25);
			}
			pauses.add(this.now - failedAt);
		}
		assertThat(pauses).containsExactly(100L, 200L, 400L, 100L, 100L, 200L);
	}

	@Test
	void wakesOnlyAsManyAsCanBeActivated() {
		list(IntStream.range(0, 500).mapToObj(String::valueOf).toList());
		assertThat(Stream.generate(this::next).takeWhile(Objects::nonNull)).hasSize(ACTIVATIONS);
		assertThat(this.type.statistics().queued()).isEqualTo(ACTIVATIONS);
	}

	@Test
	void anIdThatLeavesDuringItsActivationIsPassivated() {
		list(List.of("a"));
		Turn activation = next();
		list(List.of());
		this.mailboxes.onEnded(activation, null, this.now);
		assertThat(runAll((turn) -> false)).containsExactly("PASSIVATE a");
		assertThat(listed().ids()).isZero();
	}

	@Test
	void anIdThatReturnsBeforeItsPassivationStartsAgain() {
		list(List.of("a"));
		runAll((turn) -> false);
		list(List.of());
		list(List.of("a"));
		assertThat(runAll((turn) -> false)).containsExactly("PASSIVATE a", "ACTIVATE a", "CALL a");
	}

	@Test
	void anEntityThatPassivatesItselfReturnsAfterASecond() {
		list(List.of("a"));
		runAll((turn) -> false);
		this.mailboxes.passivate(this.type.shards.get(Shards.of("a")).mailboxes.get("a"), this.type.instanceOf("a"),
				this.now);
		assertThat(runAll((turn) -> false)).containsExactly("PASSIVATE a");
		advance(999);
		assertThat(next()).isNull();
		advance(1);
		assertThat(runAll((turn) -> false)).containsExactly("ACTIVATE a", "CALL a");
	}

	@Test
	void idsOfALostShardStartAgainAndHaveNotFailed() {
		list(List.of("a"));
		Turn activation = next();
		this.host.loseLock();
		this.placement.tick(this.now);
		this.mailboxes.onEnded(activation, REFUSED, this.now);
		assertThat(runAll((turn) -> false)).containsExactly("DISCARD a");
		advance(1000);
		advance(0);
		assertThat(runAll((turn) -> false)).containsExactly("ACTIVATE a", "CALL a");
		assertThat(this.type.shards.get(Shards.of("a")).listed.get("a").failures).isZero();
	}

	private void list(List<String> ids) {
		this.mailboxes.onList(this.type, new IdList(ids), this.now);
		this.placement.tick(this.now);
	}

	private void runTask(String id, Reply failure) {
		this.mailboxes.onTask(this.type.shards.get(Shards.of(id)).mailboxes.get(id), this.type.instanceOf(id),
				new Chore() {
				}, this.now);
		this.mailboxes.onEnded(next(), failure, this.now);
		runAll((turn) -> false);
	}

	private Turn next() {
		return this.mailboxes.next(this.now, (activation) -> new Object());
	}

	private List<String> runAll(Predicate<Turn> activationFails) {
		List<String> turns = new ArrayList<>();
		for (Turn turn = next(); turn != null; turn = next()) {
			turns.add(turn.kind() + " " + turn.mailbox().id());
			boolean fails = turn.kind() == Turn.Kind.ACTIVATE && activationFails.test(turn);
			this.mailboxes.onEnded(turn, fails ? REFUSED : null, this.now);
		}
		return turns;
	}

	private void advance(long millis) {
		this.now += millis;
		this.placement.tick(this.now);
		this.mailboxes.tick(this.now);
	}

	private EntityStatistics.Listed listed() {
		return this.type.statistics().listed();
	}

}
