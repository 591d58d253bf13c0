package io.clusterboot.internal.ownership;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import io.clusterboot.InvalidAddressException;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipDelay;
import io.clusterboot.internal.ownership.v1.OwnershipDown;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.messaging.MessageNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests the messages about ownership as bytes. The recorded ones are those that 0.1.0-M6
 * sends for {@link #converse} and {@link #others}. If a message changes, the members of a
 * rolling update do not understand each other.
 */
class OwnershipWireTests {

	private static final Codecs CODECS = new Codecs(List.of());

	/** The numbers of the fields that a released node writes and never reads. */
	private static final Map<Class<?>, Integer> UNREAD_FIELDS = Map.of(OwnershipRegistration.class, 2,
			OwnershipQuery.class, 1);

	private final Processes processes = new Processes(3, false, Capacity.DEFAULT, 2);

	private final Processes.Process holder = this.processes.get(2);

	@Test
	void sessionsAndCoordinatorsReceiveTheRecordedMessagesAndSendTheSame() throws IOException {
		Deque<String> recorded = recorded("released-lock-conversation.txt");
		change((message) -> exchange(message, recorded.remove()));
		converse(this.processes);
		assertThat(recorded).isEmpty();
	}

	@Test
	void theOtherMessagesAreTheRecordedOnes() throws IOException {
		Deque<String> recorded = recorded("released-lock-operations.txt");
		others().forEach((message) -> exchange(message, recorded.remove()));
		assertThat(recorded).isEmpty();
	}

	@Test
	void checkpointsOfFormatVersion1AreRead() throws IOException {
		Deque<String> recorded = recorded("ownership-messages.txt");
		OwnershipReport report = decode(OwnershipReport.class, recorded.remove().split(" ", 2)[1]);
		OwnershipAnswer answer = decode(OwnershipAnswer.class, recorded.remove().split(" ", 2)[1]);
		assertThat(List.of(report.getClaims(0).getCheckpoint(), report.getReleased(0).getCheckpoint(),
				answer.getGrants(0).getCheckpoint(), answer.getKeys(0).getCheckpoint()))
			.map(Checkpoint::of)
			.containsOnly(new Checkpoint(9, 2, "last run"));
	}

	@ParameterizedTest
	@CsvSource({ "a key that is not UTF-8, 42031a01ff", "a claim that is cut off, 420108",
			"a negative length, 42ffffffff0f", "a length beyond the end, 42ffffffff07", "field 0, 0001",
			"the end of no group, 0c", "an unknown wire type, 0f" })
	void aMalformedReportIsRefused(String fault, String hex) {
		assertThatIOException().as(fault).isThrownBy(() -> OwnershipReport.parseFrom(HexFormat.of().parseHex(hex)));
	}

	@Test
	void aRevokedClaimThatIsNotPackedIsNotOverlooked() throws IOException {
		assertThat(OwnershipAnswer.parseFrom(HexFormat.of().parseHex("3005")).getRevokedList()).containsExactly(5L);
	}

	@Test
	void anAnswerWithAnInvalidAddressHasNoEffect() {
		changeAnswers((answer) -> answer.addKeys(OwnershipKey.newBuilder().setHost("node").setPort(70_000)));
		assertThatExceptionOfType(InvalidAddressException.class)
			.isThrownBy(() -> this.holder.claim(ClaimKind.LOCK, "order-1"));
		assertThat(this.holder.isValid()).isFalse();
		assertThat(this.holder.outputs).isEmpty();
	}

	@Test
	void anAnswerWithoutAPositionHasNoEffect() {
		changeAnswers((answer) -> {
			assertThat(this.holder.sent).as("no batch is repeated").isEqualTo(2);
			return answer.clearPosition();
		});
		this.holder.claim(ClaimKind.LOCK, "order-1");
		assertThat(this.holder.isValid()).isFalse();
		assertThat(this.holder.outputs).isEmpty();
	}

	@Test
	void aReportWithoutAPositionGetsNoAnswer() {
		change((message) -> {
			assertThat(message).isNotInstanceOf(OwnershipAnswer.class);
			return (message instanceof OwnershipReport report) ? report.toBuilder().clearPosition().build() : message;
		});
		this.holder.claim(ClaimKind.LOCK, "order-1");
		assertThat(this.holder.sent).as("the request for a registration, and the claim").isEqualTo(2);
	}

	@Test
	void noAnswerStretchesALeaseBeyondTheHighestFactor() {
		changeAnswers((answer) -> answer.setTimeoutFactor(1000));
		this.holder.claim(ClaimKind.LOCK, "order-1");
		assertThat(this.holder.session.validFor(this.processes.now))
			.isEqualTo(new LeaseTimes(Validity.MAX_FACTOR).validity());
	}

	/** Uses each field of the messages between sessions and coordinators. */
	private static void converse(Processes processes) {
		Processes.Process second = processes.get(2);
		Processes.Process third = processes.get(3);
		long job = second.claim(ClaimKind.SINGLETON, "invoices");
		third.claim(ClaimKind.SINGLETON, "invoices");
		second.session.record(job, "last run: 5 €", processes.now);
		long lock = second.claim(ClaimKind.LOCK, "order-1");
		processes.pass(100);
		third.release(third.claim(ClaimKind.LOCK, "order-1"));
		second.release(lock);
		second.release(second.claim(ClaimKind.LOCK, ShardClaim.PREFIX + "Tenant/7"));
		processes.pass(100);
		third.claim(ClaimKind.LOCK, ShardClaim.PREFIX + "Tenant/7");
		lock = third.session.claim(ClaimKind.LOCK, "order-1", Checkpoint.NONE, true, processes.now);
		processes.exchange();
		processes.lead(3);
		assertThat(third.coordinator.move("invoices", null, processes.now)).isNull();
		processes.exchange();
		second.release(job);
		processes.get(1).claim(ClaimKind.LOCK, "order-2");
		processes.remove(1);
		third.session.onDowned(1, processes.now);
		third.release(lock);
		// the second process owns a key of which its leader knows nothing
		second.session.claim(ClaimKind.LOCK, "order-3", processes.now);
		processes.exchange();
		processes.silent.add(2);
		third.coordinator.tick(processes.now + 2 * LeaseTimes.PLAIN.end());
		processes.silent.clear();
		processes.pass(LeaseTimes.RENEWAL_MS);
	}

	private static List<MessageLite> others() {
		OwnershipKey key = OwnershipKey.newBuilder()
			.setKey("order-1")
			.setHost("node")
			.setPort(1001)
			.setToken(9)
			.setAge(7)
			.setLock(true)
			.build();
		return List.of(OwnershipQuery.newBuilder().setAfter(key).setLock("").build(),
				OwnershipOwners.newBuilder()
					.setKnown(true)
					.addKeys(key)
					.setMore(true)
					.setWaiting(0)
					.addWaiters(key)
					.build(),
				OwnershipMove.newBuilder().setKey("invoices").setHost("node").setPort(1001).build(),
				OwnershipDown.newBuilder().setIncarnation(5).build(),
				OwnershipDelay.newBuilder().setLeaseLeft(-1).setLeft(2).setCertain(true).build());
	}

	private void change(UnaryOperator<MessageLite> change) {
		this.processes.carrier = (message, receiver) -> receiver.accept(change.apply(message));
	}

	private void changeAnswers(UnaryOperator<OwnershipAnswer.Builder> change) {
		change((message) -> (message instanceof OwnershipAnswer answer) ? change.apply(answer.toBuilder()).build()
				: message);
	}

	private static Deque<String> recorded(String file) throws IOException {
		return new ArrayDeque<>(Files.readAllLines(Path.of("src/test/resources", file)));
	}

	/** Checks a message against a recorded line, and returns the message of that line. */
	private static MessageLite exchange(MessageLite message, String line) {
		String hex = line.substring(line.indexOf(' ') + 1);
		assertThat(MessageNames.of(message.getClass())).isEqualTo(line.substring(0, line.indexOf(' ')));
		assertThat(HexFormat.of().formatHex(CODECS.of(message.getClass()).encode(message))).as("%s", message)
			.isEqualTo(withoutUnreadField(message.getClass(), hex));
		return decode(message.getClass(), hex);
	}

	private static String withoutUnreadField(Class<?> type, String hex) {
		Integer unread = UNREAD_FIELDS.get(type);
		if (unread == null) {
			return hex;
		}
		try {
			UnknownFieldSet fields = UnknownFieldSet.parseFrom(HexFormat.of().parseHex(hex));
			return HexFormat.of().formatHex(fields.toBuilder().clearField(unread).build().toByteArray());
		}
		catch (InvalidProtocolBufferException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static <M extends MessageLite> M decode(Class<M> type, String hex) {
		return type.cast(CODECS.of(type).decode(HexFormat.of().parseHex(hex), type));
	}

}
