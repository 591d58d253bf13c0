package io.clusterboot.internal.ownership;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipCheckpoint;
import io.clusterboot.internal.ownership.v1.OwnershipClaim;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipPosition;
import io.clusterboot.internal.ownership.v1.OwnershipRelease;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import org.jspecify.annotations.Nullable;

/** Makes up reports and answers, and converts them to the generated classes. */
final class RandomMessages {

	private final Random random;

	RandomMessages(long seed) {
		this.random = new Random(seed);
	}

	Message.Report report() {
		return new Message.Report(number(), number(), number(), number(), number(), number(), number(), number(),
				number(), flag(), some(() -> new Message.Claim(number(), kind(), text(), number(), number(),
						checkpoint(), number(), flag())),
				some(() -> new Message.Release(number(), checkpoint(), flag())), position());
	}

	Message.Answer answer() {
		return new Message.Answer(number(), number(), number(), number(),
				some(() -> new Message.Grant(number(), number(), checkpoint(), flag(), new Vacancy(number(), flag()),
						number())),
				some(this::number), some(this::number), some(this::number), some(() -> new Message.KeyState(text(),
						new NodeAddress("node", 1001), number(), number(), checkpoint(), flag(), kind())),
				position(), flag() ? 1 : 4);
	}

	private Message.@Nullable Position position() {
		return flag() ? new Message.Position(number(), number(), flag(), number()) : null;
	}

	private Checkpoint checkpoint() {
		return flag() ? new Checkpoint(number() | 1, number(), text()) : Checkpoint.NONE;
	}

	private ClaimKind kind() {
		return MessageConverter.kind(flag());
	}

	/** Returns numbers of each length and sign, and often 0. */
	private long number() {
		return (this.random.nextInt(4) == 0) ? 0 : this.random.nextLong() >> this.random.nextInt(Long.SIZE);
	}

	private String text() {
		return String.join("",
				some(() -> List.of("a", "ü", "€", "🔒", "invoice-".repeat(20)).get(this.random.nextInt(5))));
	}

	private boolean flag() {
		return this.random.nextBoolean();
	}

	private <T> List<T> some(Supplier<T> element) {
		return Stream.generate(element).limit(this.random.nextInt(4)).toList();
	}

	static OwnershipReport generated(Message.Report report) {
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
			wire.setPosition(generated(report.position()));
		}
		for (Message.Claim claim : report.claims()) {
			wire.addClaims(OwnershipClaim.newBuilder()
				.setNumber(claim.number())
				.setLock(claim.kind() == ClaimKind.LOCK)
				.setKey(claim.key())
				.setToken(claim.token())
				.setAge(claim.age())
				.setCheckpoint(generated(claim.checkpoint()))
				.setKnownOwner(claim.knownOwner())
				.setPatient(claim.patient()));
		}
		for (Message.Release release : report.released()) {
			wire.addReleased(OwnershipRelease.newBuilder()
				.setNumber(release.number())
				.setAbandoned(release.abandoned())
				.setCheckpoint(generated(release.checkpoint())));
		}
		return wire.build();
	}

	static OwnershipAnswer generated(Message.Answer answer) {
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
			wire.setPosition(generated(answer.position()));
		}
		for (Message.Grant grant : answer.grants()) {
			wire.addGrants(OwnershipGrant.newBuilder()
				.setNumber(grant.number())
				.setToken(grant.token())
				.setCheckpoint(generated(grant.checkpoint()))
				.setReleased(grant.released())
				.setVacantFor(grant.vacancy().millis())
				.setHeldBefore(grant.vacancy().heldBefore())
				.setFormerToken(grant.formerToken()));
		}
		answer.keys().forEach((key) -> wire.addKeys(MessageConverter.toWire(key)));
		return wire.build();
	}

	private static OwnershipPosition generated(Message.Position position) {
		return OwnershipPosition.newBuilder()
			.setSent(position.sent())
			.setReceived(position.received())
			.setWhole(position.whole())
			.setCheck(position.check())
			.build();
	}

	private static OwnershipCheckpoint generated(Checkpoint checkpoint) {
		return checkpoint.equals(Checkpoint.NONE) ? OwnershipCheckpoint.getDefaultInstance()
				: OwnershipCheckpoint.newBuilder()
					.setToken(checkpoint.token())
					.setNumber(checkpoint.number())
					.setText(checkpoint.text())
					.build();
	}

}
