package io.clusterboot.internal.ownership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.messaging.EncodedPayload;
import io.clusterboot.internal.ownership.v1.OwnershipCheckpoint;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipProcess;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import org.jspecify.annotations.Nullable;

/**
 * Converts messages to and from protobuf. Each lock needs two reports and an answer, so
 * these avoid the generated classes, and use the numbers of the fields in
 * {@code ownership.proto}.
 */
final class MessageConverter {

	static final String REPORT = "OwnershipReport";

	static final String ANSWER = "OwnershipAnswer";

	private static final byte[] EMPTY = {};

	private MessageConverter() {
	}

	static Object toWire(Message message) {
		if (message instanceof Message.Report report) {
			return new EncodedPayload(REPORT, write(report));
		}
		if (message instanceof Message.Answer answer) {
			return new EncodedPayload(ANSWER, write(answer));
		}
		if (message instanceof Message.Handover handover) {
			return toWire(handover);
		}
		Message.Registration request = (Message.Registration) message;
		return OwnershipRegistration.newBuilder()
			.setRegistration(request.registration())
			.setBatches(request.batches())
			.build();
	}

	static Message.Registration fromWire(OwnershipRegistration wire) {
		return new Message.Registration(wire.getRegistration(), wire.getBatches());
	}

	/** The answer to a move, which the first release has defined as a string. */
	static String refusalToWire(@Nullable String refusal) {
		return (refusal != null) ? refusal : "";
	}

	static @Nullable String refusalFromWire(@Nullable String wire) {
		return (wire == null || wire.isEmpty()) ? null : wire;
	}

	private static OwnershipHandover toWire(Message.Handover handover) {
		OwnershipHandover.Builder wire = OwnershipHandover.newBuilder().addAllBallots(handover.ballots());
		for (Message.Owner owner : handover.owners()) {
			NodeAddress address = owner.member().address();
			wire.addOwners(OwnershipProcess.newBuilder()
				.setProcess(owner.process())
				.setHost(address.host())
				.setPort(address.port())
				.setIncarnation(owner.member().incarnation()));
		}
		return wire.build();
	}

	static Message.Handover fromWire(OwnershipHandover wire) {
		return new Message.Handover(wire.getBallotsList(),
				wire.getOwnersList()
					.stream()
					.map((owner) -> new Message.Owner(owner.getProcess(),
							new NodeId(new NodeAddress(owner.getHost(), owner.getPort()), owner.getIncarnation())))
					.toList());
	}

	private static byte[] write(Message.Report report) {
		FieldWriter wire = new FieldWriter().fixed(1, report.process())
			.number(2, report.registration())
			.number(3, report.number())
			.signed(4, report.sentAt())
			.number(5, report.highest())
			.number(6, report.runningFor())
			.flag(7, report.complete());
		for (Message.Claim claim : report.claims()) {
			wire.bytes(8, write(claim));
		}
		for (Message.Release release : report.released()) {
			wire.bytes(9, write(release));
		}
		wire.number(10, report.remembersFor()).number(11, report.formerOwnersFor()).number(12, report.otherGroupFor());
		if (report.position() != null) {
			wire.bytes(13, write(report.position()));
		}
		return wire.toBytes();
	}

	static Message.Report readReport(byte[] bytes) throws IOException {
		Fields wire = new Fields(UnsafeByteOperations.unsafeWrap(bytes));
		return new Message.Report(wire.number(1), wire.number(2), wire.number(3), wire.signed(4), wire.number(5),
				wire.number(6), wire.number(10), wire.number(11), wire.number(12), wire.flag(7),
				wire.all(8, MessageConverter::readClaim), wire.all(9, MessageConverter::readRelease),
				wire.last(13, MessageConverter::readPosition));
	}

	private static byte[] write(Message.Answer answer) {
		FieldWriter wire = new FieldWriter().number(1, answer.registration())
			.number(2, answer.number())
			.signed(3, answer.sentAt())
			.number(4, answer.highest());
		for (Message.Grant grant : answer.grants()) {
			wire.bytes(5, write(grant));
		}
		wire.numbers(6, answer.revoked()).numbers(7, answer.recalled());
		for (Message.KeyState key : answer.keys()) {
			wire.bytes(8, toWire(key).toByteArray());
		}
		wire.numbers(9, answer.waiting());
		if (answer.position() != null) {
			wire.bytes(10, write(answer.position()));
		}
		return wire.number(11, (answer.timeoutFactor() > 1) ? answer.timeoutFactor() : 0).toBytes();
	}

	static Message.Answer readAnswer(byte[] bytes) throws IOException {
		Fields wire = new Fields(UnsafeByteOperations.unsafeWrap(bytes));
		return new Message.Answer(wire.number(1), wire.number(2), wire.signed(3), wire.number(4),
				wire.all(5, MessageConverter::readGrant), wire.numbers(6), wire.numbers(7), wire.numbers(9),
				wire.all(8, (key) -> fromWire(OwnershipKey.parseFrom(key))),
				wire.last(10, MessageConverter::readPosition),
				(int) Math.max(1, Math.min(wire.number(11), Validity.MAX_FACTOR)));
	}

	private static byte[] write(Message.Claim claim) {
		FieldWriter wire = new FieldWriter().number(1, claim.number()).flag(2, claim.kind() == ClaimKind.LOCK);
		if (!claim.key().isEmpty()) {
			wire.bytes(3, claim.key().getBytes(StandardCharsets.UTF_8));
		}
		return wire.number(4, claim.token())
			.number(5, claim.age())
			.bytes(6, write(claim.checkpoint()))
			.number(7, claim.knownOwner())
			.flag(8, claim.patient())
			.toBytes();
	}

	private static Message.Claim readClaim(ByteString bytes) throws IOException {
		Fields wire = new Fields(bytes);
		return new Message.Claim(wire.number(1), kind(wire.flag(2)), wire.text(3), wire.number(4), wire.number(5),
				checkpointOf(wire, 6), wire.number(7), wire.flag(8));
	}

	private static byte[] write(Message.Release release) {
		return new FieldWriter().number(1, release.number())
			.bytes(2, write(release.checkpoint()))
			.flag(3, release.abandoned())
			.toBytes();
	}

	private static Message.Release readRelease(ByteString bytes) throws IOException {
		Fields wire = new Fields(bytes);
		return new Message.Release(wire.number(1), checkpointOf(wire, 2), wire.flag(3));
	}

	private static byte[] write(Message.Grant grant) {
		return new FieldWriter().number(1, grant.number())
			.number(2, grant.token())
			.bytes(3, write(grant.checkpoint()))
			.flag(4, grant.released())
			.number(5, grant.vacancy().millis())
			.flag(6, grant.vacancy().heldBefore())
			.number(7, grant.formerToken())
			.toBytes();
	}

	private static Message.Grant readGrant(ByteString bytes) throws IOException {
		Fields wire = new Fields(bytes);
		return new Message.Grant(wire.number(1), wire.number(2), checkpointOf(wire, 3), wire.flag(4),
				new Vacancy(wire.number(5), wire.flag(6)), wire.number(7));
	}

	private static byte[] write(Message.Position position) {
		return new FieldWriter().number(1, position.sent())
			.number(2, position.received())
			.flag(3, position.whole())
			.number(4, position.check())
			.toBytes();
	}

	private static Message.Position readPosition(ByteString bytes) throws IOException {
		Fields wire = new Fields(bytes);
		return new Message.Position(wire.number(1), wire.number(2), wire.flag(3), wire.number(4));
	}

	private static byte[] write(Checkpoint checkpoint) {
		return checkpoint.equals(Checkpoint.NONE) ? EMPTY : toWire(checkpoint).toByteArray();
	}

	private static Checkpoint checkpointOf(Fields wire, int field) throws IOException {
		Checkpoint checkpoint = wire.last(field,
				(bytes) -> bytes.isEmpty() ? Checkpoint.NONE : fromWire(OwnershipCheckpoint.parseFrom(bytes)));
		return Objects.requireNonNullElse(checkpoint, Checkpoint.NONE);
	}

	static OwnershipKey toWire(Message.KeyState key) {
		return OwnershipKey.newBuilder()
			.setKey(key.key())
			.setHost(key.owner().host())
			.setPort(key.owner().port())
			.setToken(key.token())
			.setAge(key.age())
			.setCheckpoint(toWire(key.checkpoint()))
			.setBackedUp(key.backedUp())
			.setLock(key.kind() == ClaimKind.LOCK)
			.build();
	}

	private static OwnershipCheckpoint toWire(Checkpoint checkpoint) {
		return checkpoint.equals(Checkpoint.NONE) ? OwnershipCheckpoint.getDefaultInstance()
				: OwnershipCheckpoint.newBuilder()
					.setToken(checkpoint.token())
					.setNumber(checkpoint.number())
					.setText(checkpoint.text())
					.build();
	}

	static Message.KeyState fromWire(OwnershipKey wire) {
		return new Message.KeyState(wire.getKey(), new NodeAddress(wire.getHost(), wire.getPort()), wire.getToken(),
				wire.getAge(), fromWire(wire.getCheckpoint()), wire.getBackedUp(), kind(wire.getLock()));
	}

	private static Checkpoint fromWire(OwnershipCheckpoint wire) {
		return (wire.getToken() == 0) ? Checkpoint.NONE
				: new Checkpoint(wire.getToken(), wire.getNumber(), wire.getText());
	}

	static ClaimKind kind(boolean lock) {
		return lock ? ClaimKind.LOCK : ClaimKind.SINGLETON;
	}

}
