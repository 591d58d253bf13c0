package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipCheckpoint;
import io.clusterboot.internal.ownership.v1.OwnershipClaim;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipPosition;
import io.clusterboot.internal.ownership.v1.OwnershipProcess;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipRelease;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import org.jspecify.annotations.Nullable;

/** Converts messages to and from protobuf. */
final class MessageConverter {

	private MessageConverter() {
	}

	static Object toWire(Message message) {
		if (message instanceof Message.Report report) {
			return toWire(report);
		}
		if (message instanceof Message.Answer answer) {
			return toWire(answer);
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

	private static OwnershipPosition toWire(Message.Position position) {
		return OwnershipPosition.newBuilder()
			.setSent(position.sent())
			.setReceived(position.received())
			.setWhole(position.whole())
			.setCheck(position.check())
			.build();
	}

	private static Message.Position fromWire(OwnershipPosition wire) {
		return new Message.Position(wire.getSent(), wire.getReceived(), wire.getWhole(), wire.getCheck());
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
				map(wire.getOwnersList(), (owner) -> new Message.Owner(owner.getProcess(),
						new NodeId(new NodeAddress(owner.getHost(), owner.getPort()), owner.getIncarnation()))));
	}

	private static OwnershipReport toWire(Message.Report report) {
		OwnershipReport.Builder wire = OwnershipReport.newBuilder()
			.setProcess(report.process())
			.setRegistration(report.registration())
			.setNumber(report.number())
			.setSentAt(report.sentAt())
			.setHighest(report.highest())
			.setRunningFor(report.runningFor())
			.setRemembersFor(report.remembersFor())
			.setFormerOwnersFor(report.formerOwnersFor())
			.setOtherGroupFor(report.otherGroupFor())
			.setComplete(report.complete());
		if (report.position() != null) {
			wire.setPosition(toWire(report.position()));
		}
		for (Message.Claim claim : report.claims()) {
			wire.addClaims(OwnershipClaim.newBuilder()
				.setNumber(claim.number())
				.setLock(claim.kind() == ClaimKind.LOCK)
				.setKey(claim.key())
				.setToken(claim.token())
				.setAge(claim.age())
				.setCheckpoint(toWire(claim.checkpoint()))
				.setKnownOwner(claim.knownOwner())
				.setPatient(claim.patient()));
		}
		for (Message.Release release : report.released()) {
			wire.addReleased(OwnershipRelease.newBuilder()
				.setNumber(release.number())
				.setAbandoned(release.abandoned())
				.setCheckpoint(toWire(release.checkpoint())));
		}
		return wire.build();
	}

	private static OwnershipAnswer toWire(Message.Answer answer) {
		OwnershipAnswer.Builder wire = OwnershipAnswer.newBuilder()
			.setRegistration(answer.registration())
			.setNumber(answer.number())
			.setSentAt(answer.sentAt())
			.setHighest(answer.highest())
			.addAllRevoked(answer.revoked())
			.addAllRecalled(answer.recalled())
			.addAllWaiting(answer.waiting())
			.setTimeoutFactor((answer.timeoutFactor() > 1) ? answer.timeoutFactor() : 0);
		if (answer.position() != null) {
			wire.setPosition(toWire(answer.position()));
		}
		for (Message.Grant grant : answer.grants()) {
			wire.addGrants(OwnershipGrant.newBuilder()
				.setNumber(grant.number())
				.setToken(grant.token())
				.setCheckpoint(toWire(grant.checkpoint()))
				.setReleased(grant.released())
				.setVacantFor(grant.vacancy().millis())
				.setHeldBefore(grant.vacancy().heldBefore()));
		}
		answer.keys().forEach((key) -> wire.addKeys(toWire(key)));
		return wire.build();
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

	static Message.Report fromWire(OwnershipReport wire) {
		return new Message.Report(wire.getProcess(), wire.getRegistration(), wire.getNumber(), wire.getSentAt(),
				wire.getHighest(), wire.getRunningFor(), wire.getRemembersFor(), wire.getFormerOwnersFor(),
				wire.getOtherGroupFor(), wire.getComplete(),
				map(wire.getClaimsList(),
						(claim) -> new Message.Claim(claim.getNumber(), kind(claim.getLock()), claim.getKey(),
								claim.getToken(), claim.getAge(), fromWire(claim.getCheckpoint()),
								claim.getKnownOwner(), claim.getPatient())),
				map(wire.getReleasedList(), (release) -> new Message.Release(release.getNumber(),
						fromWire(release.getCheckpoint()), release.getAbandoned())),
				wire.hasPosition() ? fromWire(wire.getPosition()) : null);
	}

	static Message.Answer fromWire(OwnershipAnswer wire) {
		return new Message.Answer(wire.getRegistration(), wire.getNumber(), wire.getSentAt(), wire.getHighest(), map(
				wire.getGrantsList(),
				(grant) -> new Message.Grant(grant.getNumber(), grant.getToken(), fromWire(grant.getCheckpoint()),
						grant.getReleased(), new Vacancy(grant.getVacantFor(), grant.getHeldBefore()))),
				wire.getRevokedList(), wire.getRecalledList(), wire.getWaitingList(),
				map(wire.getKeysList(), MessageConverter::fromWire),
				wire.hasPosition() ? fromWire(wire.getPosition()) : null,
				(int) Math.max(1, Math.min(Integer.toUnsignedLong(wire.getTimeoutFactor()), Validity.MAX_FACTOR)));
	}

	static Message.KeyState fromWire(OwnershipKey wire) {
		return new Message.KeyState(wire.getKey(), new NodeAddress(wire.getHost(), wire.getPort()), wire.getToken(),
				wire.getAge(), fromWire(wire.getCheckpoint()), wire.getBackedUp(), kind(wire.getLock()));
	}

	private static Checkpoint fromWire(OwnershipCheckpoint wire) {
		return (wire.getToken() == 0) ? Checkpoint.NONE
				: new Checkpoint(wire.getToken(), wire.getNumber(), wire.getText());
	}

	/** Without a stream, because each lock needs three messages. */
	private static <W, T> List<T> map(List<W> wire, Function<W, T> conversion) {
		if (wire.isEmpty()) {
			return List.of();
		}
		List<T> values = new ArrayList<>(wire.size());
		for (W value : wire) {
			values.add(conversion.apply(value));
		}
		return values;
	}

	static ClaimKind kind(boolean lock) {
		return lock ? ClaimKind.LOCK : ClaimKind.SINGLETON;
	}

}
