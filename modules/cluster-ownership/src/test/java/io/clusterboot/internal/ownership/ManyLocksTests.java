package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.google.protobuf.MessageLite;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.time.LeaseTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the protocol with more claims than one message holds. */
class ManyLocksTests {

	private static final Capacity SMALL = new Capacity(1024);

	private final List<MessageLite> messages = new ArrayList<>();

	@Test
	@Tag("slow")
	@Tag("patient")
	void aRenewalHasNoClaimsAndANewLeaderLearnsTwentyThousandLongNames() {
		Processes processes = recorded(Capacity.DEFAULT);
		Processes.Process holder = processes.get(2);
		String prefix = "€".repeat(KeyNames.MAX_LENGTH + 59);
		IntStream.range(0, 20_000).forEach((i) -> holder.session.claim(ClaimKind.LOCK, prefix + i, processes.now));
		processes.exchange();
		this.messages.clear();
		processes.pass(5000);
		assertThat(this.messages).isNotEmpty()
			.allSatisfy((message) -> assertThat(message.getSerializedSize()).isLessThan(80));
		processes.lead(3);
		long rival = processes.get(1).claim(ClaimKind.LOCK, prefix + 19_999);
		processes.pass(2 * LeaseTimes.PLAIN.end());
		assertThat(processes.get(3).coordinator.owners(processes.now)).hasSize(20_000);
		assertThat(holder.outputs).hasSize(20_000).hasOnlyElementsOfType(SessionOutput.Granted.class);
		assertThat(processes.get(1).token(rival)).isZero();
	}

	@Test
	void aLeaderThatHasAPartOfTheClaimsNeitherRenewsNorGrants() {
		Processes processes = new Processes(3, false, SMALL);
		hold(processes.get(2), 100);
		processes.carrier = (message, receiver) -> {
			if (!(message instanceof OwnershipReport report
					&& report.getClaimsList().stream().anyMatch((claim) -> claim.getNumber() == 100))) {
				receiver.accept(message);
			}
			else {
				this.messages.add(message);
			}
		};
		processes.lead(3);
		long rival = processes.get(1).claim(ClaimKind.LOCK, "lock-99");
		processes.pass(LeaseTimes.VALIDITY_MS);
		assertThat(this.messages).isNotEmpty();
		assertThat(processes.get(2).isValid()).isFalse();
		assertThat(processes.get(1).token(rival)).isZero();
		processes.carrier = (message, receiver) -> receiver.accept(message);
		processes.pass(2 * LeaseTimes.PLAIN.end());
		assertThat(processes.get(2).outputs).hasOnlyElementsOfType(SessionOutput.Granted.class);
		assertThat(processes.get(1).token(rival)).isZero();
	}

	@Test
	void aSlowLeaderGetsEachClaimOnce() {
		Processes processes = recorded(SMALL);
		processes.hold();
		hold(processes.get(2), 100);
		processes.pass(2000);
		processes.deliver();
		assertThat(this.messages).filteredOn(OwnershipReport.class::isInstance)
			.flatMap((report) -> ((OwnershipReport) report).getClaimsList())
			.hasSize(100);
		assertThat(processes.get(2).outputs).hasSize(100);
	}

	@Test
	void aProcessHasRoomForTheLocksOfThirtyTwoMessages() {
		Processes processes = recorded(SMALL);
		assertThat(hold(processes.get(2), 1000)).isBetween(550, 600);
		processes.pass(2 * LeaseTimes.PLAIN.end());
		assertThat(processes.get(2).isValid()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 6, 7, 8 })
	@Tag("slow")
	@Tag("patient")
	void lostRepeatedAndLateBatchesAreRepaired(int seed) {
		Processes processes = new Processes(3, false, SMALL);
		Random random = new Random(seed);
		TreeMap<Long, List<Runnable>> delayed = new TreeMap<>();
		processes.carrier = (message, receiver) -> {
			assertThat(message.getSerializedSize()).isLessThanOrEqualTo(SMALL.maxPayloadBytes());
			for (int copies = (random.nextInt(10) + 6) / 7; copies > 0; copies--) {
				long delay = random.nextInt((random.nextInt(50) == 0) ? 12_000 : 40);
				delayed.computeIfAbsent(processes.now + delay, (time) -> new ArrayList<>())
					.add(() -> receiver.accept(message));
			}
		};
		Holders holders = new Holders(processes);
		for (int step = 0; step < 6000; step++) {
			if (step < 4000) {
				holders.act(random);
				if (random.nextInt(1000) == 0) {
					processes.lead(1 + random.nextInt(3));
				}
			}
			if (step == 1000) {
				processes.silent.add(2);
			}
			if (step == 2000) {
				processes.silent.clear();
				processes.publish();
			}
			if (step == 4000) {
				processes.carrier = (message, receiver) -> receiver.accept(message);
			}
			while (!delayed.isEmpty() && delayed.firstKey() <= processes.now) {
				delayed.pollFirstEntry().getValue().forEach(Runnable::run);
			}
			processes.pass(10);
			holders.onOutputs();
		}
		assertThat(holders.owners.keySet()).isNotEmpty()
			.containsExactlyInAnyOrderElementsOf(new HashSet<>(holders.claims.values()));
		assertThat(processes.all.values()
			.stream()
			.flatMap((process) -> Stream.ofNullable(process.coordinator.owners(processes.now)))
			.flatMap(List::stream)
			.map(OwnershipKey::getKey)).containsExactlyInAnyOrderElementsOf(holders.owners.keySet());
	}

	private Processes recorded(Capacity capacity) {
		Processes processes = new Processes(3, false, capacity);
		processes.carrier = (message, receiver) -> {
			assertThat(message.getSerializedSize()).isLessThanOrEqualTo(capacity.maxPayloadBytes());
			this.messages.add(message);
			receiver.accept(message);
		};
		return processes;
	}

	/** Claims locks as far as there is room, and returns their number. */
	private static int hold(Processes.Process process, int locks) {
		int held = 0;
		while (held < locks && process.session.hasRoomFor("lock-" + held)) {
			process.claim(ClaimKind.LOCK, "lock-" + held++);
		}
		return held;
	}

	private record Claim(int process, long number) {
	}

	/** Claims and releases locks at random, and checks that each has one holder. */
	private static final class Holders {

		private final Processes processes;

		private final Map<Claim, String> claims = new LinkedHashMap<>();

		private final Map<String, Claim> owners = new HashMap<>();

		private Holders(Processes processes) {
			this.processes = processes;
		}

		private void act(Random random) {
			if (random.nextInt(400) < this.claims.size()) {
				end(List.copyOf(this.claims.keySet()).get(random.nextInt(this.claims.size())));
				return;
			}
			int process = 1 + random.nextInt(3);
			String key = "lock-" + random.nextInt(150);
			long number = this.processes.get(process).session.claim(ClaimKind.LOCK, key, this.processes.now);
			this.claims.put(new Claim(process, number), key);
		}

		private void end(Claim claim) {
			this.owners.remove(this.claims.remove(claim), claim);
			this.processes.get(claim.process()).session.release(claim.number(), null, this.processes.now);
		}

		private void onOutputs() {
			this.processes.all.forEach((number, process) -> {
				List<SessionOutput> outputs = List.copyOf(process.outputs);
				process.outputs.clear();
				outputs.forEach((output) -> onOutput(number, output));
			});
		}

		private void onOutput(int process, SessionOutput output) {
			if (output instanceof SessionOutput.Lost lost) {
				end(new Claim(process, lost.claim()));
			}
			else if (output instanceof SessionOutput.Granted granted) {
				Claim claim = new Claim(process, granted.claim());
				String key = this.claims.get(claim);
				if (key != null) {
					assertThat(this.owners.put(key, claim)).as("another holder of " + key).isNull();
				}
			}
		}

	}

}
