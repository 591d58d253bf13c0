package io.clusterboot.internal.bucket4j.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Action;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Answer;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Command;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.HandOver;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Status;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The rules whose orders of events are too rare in the simulator.
 */
class BucketProtocolTests implements BucketProtocol.Output, BucketRules {

	private static final int KEYS = 40;

	private static final int MAX_BYTES = 10_000;

	private final NodeId self = new NodeId(new NodeAddress("host", 1), 1);

	private final NodeId other = new NodeId(new NodeAddress("host", 2), 1);

	private final BucketProtocol protocol = new BucketProtocol("shop", MAX_BYTES, this, this);

	private final List<BucketFrame> sent = new ArrayList<>();

	private final List<Served> served = new ArrayList<>();

	private final List<Boolean> left = new ArrayList<>();

	private boolean full;

	private boolean tokensLeft = true;

	@BeforeEach
	void meetAnotherHostWithBucketsInMemory() {
		IntStream.range(0, KEYS).forEach((key) -> this.protocol.run("key" + key, new byte[0], this.sent::add));
		see(this.self, this.other);
		this.sent.clear();
		this.protocol.onTick();
	}

	@Test
	void needsTicksOnlyWhileSomethingWaitsOrExpires() {
		answer(Status.DONE);
		assertThat(this.protocol.nextTickMs()).as("while it searches").hasValue(BucketProtocol.TICK_MS);
		IntStream.range(0, 200).forEach((tick) -> this.protocol.onTick());
		assertThat(this.protocol.nextTickMs()).hasValue(1000);
		this.protocol.clear();
		assertThat(this.protocol.nextTickMs()).isEmpty();
	}

	@Test
	void waitsLongerForASlowHostWithStretchedTimeouts() {
		answer(Status.DONE);
		this.protocol.stretchTimeouts((ticks) -> 3 * ticks);
		this.served.clear();
		IntStream.range(0, KEYS).forEach((key) -> this.protocol.run("new" + key, new byte[0], this.sent::add));
		IntStream.range(0, 17).forEach((tick) -> this.protocol.onTick());
		assertThat(this.served).doesNotContain(Served.SUBSTITUTE);
		this.protocol.onTick();
		assertThat(this.served).contains(Served.SUBSTITUTE);
	}

	@Test
	void repeatsCopiesUntilTheyAreConfirmedAndThenNoLonger() {
		List<String> share = answer(Status.DECLINED);
		assertThat(share).hasSizeBetween(1, KEYS - 1);
		this.protocol.onTick();
		assertThat(answer(Status.DONE)).containsExactlyInAnyOrderElementsOf(share);
		see(this.self);
		see(this.self, this.other);
		this.protocol.onTick();
		assertThat(answer(Status.DONE)).isEmpty();
		assertThat(this.protocol.buckets()).isEqualTo(KEYS);
	}

	@Test
	void aHostThatLeavesSendsAlsoWhatWasConfirmed() {
		answer(Status.DONE);
		this.protocol.leave();
		assertThat(this.left).isEmpty();
		assertThat(answer(Status.DONE)).hasSize(KEYS);
		assertThat(this.left).containsExactly(true);
	}

	@Test
	void aHostThatLeavesDisregardsAConfirmationThatWasOnItsWay() {
		this.protocol.leave();
		answer(Status.DONE);
		assertThat(answer(Status.DONE)).hasSize(KEYS);
	}

	@Test
	void aHostThatLeavesConfirmsNothing() {
		this.protocol.leave();
		assertThat(this.protocol.onRequest(new HandOver(7, Map.of("new", new Copy(new byte[0], 1)))).status())
			.isEqualTo(Status.DECLINED);
	}

	@Test
	void aHostThatHasHandedOverLeavesASearchToItsHeir() {
		answer(Status.DONE);
		this.protocol.leave();
		answer(Status.DONE);
		assertThat(this.protocol.onRequest(new Command(7, Action.RUN_IF_PRESENT, "key0", new byte[0])).status())
			.isEqualTo(Status.DECLINED);
	}

	@Test
	void aMembershipThatEndsBeforeTheHandOverIsAFailure() {
		this.protocol.leave();
		see();
		this.protocol.onTick();
		assertThat(this.left).containsExactly(false);
	}

	@Test
	void aNodeOutsideItsClusterIsASubstitute() {
		see();
		this.protocol.run("key0", new byte[0], this.sent::add);
		assertThat(this.served).endsWith(Served.LOCAL, Served.SUBSTITUTE);
	}

	@Test
	void copiesWithoutRoomAreNotConfirmed() {
		assertThat(
				this.protocol.onRequest(new HandOver(7, Map.of("new", new Copy(new byte[2 * MAX_BYTES], 1)))).status())
			.isEqualTo(Status.FULL);
	}

	@Test
	void confirmedCopiesLeaveTheirRoomToNewKeys() {
		answer(Status.DONE);
		assertThat(this.protocol.onRequest(large()).status()).isEqualTo(Status.DONE);
		assertThat(this.full).isFalse();
	}

	@Test
	void amongEmptyBucketsANewKeyIsDeclinedAndThatIsReported() {
		this.tokensLeft = false;
		assertThat(this.protocol.onRequest(large()).status()).isEqualTo(Status.DECLINED);
		assertThat(this.protocol.buckets()).isEqualTo(KEYS);
		assertThat(this.full).isTrue();
	}

	@Test
	void withoutConfirmedCopiesOthersMakeRoomAndThatIsReported() {
		assertThat(this.protocol.onRequest(large()).status()).isEqualTo(Status.DONE);
		assertThat(this.full).isTrue();
	}

	@Test
	void aNewKeyTakesOnlyItsOwnRoomFromBucketsThatWereHandedOver() {
		see(this.self);
		for (int key = 0; key < KEYS; key++) {
			this.protocol.onRequest(new HandOver(key, Map.of("moved" + key, new Copy(new byte[0], Long.MAX_VALUE))));
		}
		assertThat(this.protocol.bytes()).isGreaterThan(MAX_BYTES * 3 / 2);
		assertThat(this.protocol.onRequest(new Command(7, Action.RUN, "new", new byte[0])).status())
			.isEqualTo(Status.DONE);
		assertThat(this.protocol.buckets()).isEqualTo(2 * KEYS);
	}

	@Test
	void aSearchPassesAllHostsThatHaveJustJoined() {
		see(this.self);
		IntStream.range(0, 200).forEach((tick) -> this.protocol.onTick());
		see(Stream
			.concat(Stream.of(this.self),
					IntStream.range(2, 12).mapToObj((port) -> new NodeId(new NodeAddress("host", port), 1)))
			.toArray(NodeId[]::new));
		List<Answer> answers = new ArrayList<>();
		this.sent.clear();
		IntStream.range(0, KEYS).forEach((key) -> this.protocol.run("key" + key, new byte[0], answers::add));
		while (!this.sent.isEmpty()) {
			Command command = (Command) this.sent.remove(0);
			assertThat(command.action()).isEqualTo(Action.RUN_IF_PRESENT);
			this.protocol.onAnswer(this.other, new Answer(command.id(), Status.DECLINED, new byte[0]));
		}
		assertThat(answers).hasSize(KEYS).allMatch((answer) -> answer.status() == Status.DONE);
	}

	private static Command large() {
		return new Command(7, Action.RUN, "new", new byte[2000]);
	}

	@Test
	void aLostCommandEndsAlthoughItsHostAnswersLaterOnes() {
		String key = answer(Status.DONE).get(0);
		this.protocol.clear();
		List<Answer> answers = new ArrayList<>();
		List<Answer> removals = new ArrayList<>();
		this.protocol.run(key, new byte[0], answers::add);
		for (int tick = 0; tick < 500 / BucketProtocol.TICK_MS; tick++) {
			this.sent.clear();
			this.protocol.remove(key, removals::add);
			List.copyOf(this.sent)
				.forEach((frame) -> this.protocol.onAnswer(this.other,
						new Answer(frame.id(), Status.DONE, new byte[0])));
			this.protocol.onTick();
		}
		assertThat(removals).isNotEmpty();
		assertThat(answers).hasSize(1);
	}

	@Test
	void tooManyWaitingCommandsAreRefused() {
		String key = answer(Status.DONE).get(0);
		this.protocol.clear();
		List<Answer> answers = new ArrayList<>();
		for (int i = 0; i <= BucketProtocol.MAX_WAITING; i++) {
			this.protocol.run(key, new byte[0], answers::add);
		}
		assertThat(answers).map(Answer::status).containsExactly(Status.BUSY);
	}

	/** Answers the copies that were sent, and returns their keys. */
	private List<String> answer(Status status) {
		List<HandOver> open = this.sent.stream().map(HandOver.class::cast).toList();
		this.sent.clear();
		open.forEach((frame) -> this.protocol.onAnswer(this.other, new Answer(frame.id(), status, new byte[0])));
		return open.stream().flatMap((frame) -> frame.copies().keySet().stream()).toList();
	}

	private void see(NodeId... hosts) {
		this.protocol.onState(ClusterState.builder("shop", this.self)
			.members(Stream.of(hosts)
				.map((id) -> Member.builder(id).status(MemberStatus.UP).metadata(this.protocol.flag()).build())
				.toList())
			.build());
	}

	@Override
	public long now() {
		return 0;
	}

	@Override
	public byte[] run(byte[] command, Copy bucket, Consumer<Copy> write) {
		write.accept(new Copy(command, 1));
		return command;
	}

	@Override
	public byte[] runWithoutTokens(byte[] command, Copy model) {
		return new byte[0];
	}

	@Override
	public boolean hasTokens(Copy copy) {
		return this.tokensLeft;
	}

	@Override
	public boolean isEmptier(Copy copy, Copy other) {
		return copy.fullAt() > other.fullAt();
	}

	@Override
	public void send(NodeId to, BucketFrame frame) {
		this.sent.add(frame);
	}

	@Override
	public void onLeft(boolean handedOver) {
		this.left.add(handedOver);
	}

	@Override
	public void announce(Map<String, String> metadata) {
	}

	@Override
	public void onServed(Served by) {
		this.served.add(by);
	}

	@Override
	public void onSilent(NodeId host) {
	}

	@Override
	public void onFull() {
		this.full = true;
	}

}
