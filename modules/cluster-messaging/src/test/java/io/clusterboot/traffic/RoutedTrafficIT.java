package io.clusterboot.traffic;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests ten processes, one of which sends 10,000 messages a second to the others through
 * a round-robin router while some of them are killed or terminated. The sender, its
 * connections and the receivers record each message.
 */
@Tag("long")
class RoutedTrafficIT {

	private static final int RECEIVERS = 9;

	private static final int MESSAGES_PER_STEP = 20_000;

	@TempDir
	private Path directory;

	private final List<JavaProcess> receivers = new ArrayList<>();

	private JavaProcess sender;

	@BeforeEach
	void start() {
		this.sender = JavaProcess.start(RouterProgram.class, RECEIVERS + 1, file("outcomes"), file("ports"));
		String seed = this.sender.await("bound");
		for (int i = 0; i < RECEIVERS; i++) {
			this.receivers.add(JavaProcess.start(ReceiverProgram.class, seed, file("handled-" + i), "pausing"));
		}
		this.sender.await("began");
		this.sender.awaitMore("told", MESSAGES_PER_STEP);
	}

	@AfterEach
	void close() {
		this.receivers.forEach(JavaProcess::close);
		this.sender.close();
	}

	@Test
	void onlyMessagesToAKilledMemberAreLostAndLeavingMembersLoseNone() {
		JavaProcess killed = this.receivers.get(3);
		killed.signal("KILL");
		awaitOut(killed);
		this.sender.awaitMore("told", MESSAGES_PER_STEP);
		for (JavaProcess leaving : this.receivers.subList(5, 8)) {
			leave(leaving);
		}
		leave(this.sender);
		DeliveryReport report = report();
		System.out.printf("measured: told %s ms, %d refused; lost with the killed member: %d on its connection%n",
				this.sender.await("total"), report.refused, report.onWire(killed));
		assertThat(report.twice).as("handled twice").isEmpty();
		assertThat(this.sender.said("twice")).as("sent twice").isEmpty();
		assertThat(report.refusedButHandled).isEmpty();
		assertThat(report.lostOnWire.keySet()).as("ports that lost messages").isSubsetOf(port(killed));
		assertThat(report.neverSent).isEmpty();
		assertThat(this.sender.said("lost")).isEmpty();
		assertNothingSentAfterRemoval(killed);
		this.receivers.subList(5, 8).forEach(this::assertNothingSentAfterRemoval);
	}

	private void leave(JavaProcess process) {
		process.signal("TERM");
		assertThat(process.awaitExit()).as("exit code").isEqualTo(143);
		assertThat(process.said("failed")).isEmpty();
		assertThat(process.await("drained")).startsWith("true ");
		System.out.println("measured: left, drained " + process.await("drained") + " ms");
		if (process != this.sender) {
			awaitOut(process);
			this.sender.awaitMore("told", MESSAGES_PER_STEP);
		}
	}

	private void awaitOut(JavaProcess process) {
		this.sender.await("out " + port(process), () -> outFrom(process) >= 0);
	}

	/**
	 * Returns the first message at which the state of the sender showed the member as
	 * removed, leaving or unreachable; -1 if there is none.
	 */
	private int outFrom(JavaProcess process) {
		String prefix = port(process) + " ";
		return this.sender.said("out")
			.stream()
			.filter((line) -> line.startsWith(prefix))
			.mapToInt((line) -> Integer.parseInt(line.substring(prefix.length())))
			.findFirst()
			.orElse(-1);
	}

	private void assertNothingSentAfterRemoval(JavaProcess process) {
		MappedIntArray ports = MappedIntArray.open(file("ports"));
		assertThat(IntStream.range(outFrom(process), this.sender.last("total")))
			.noneMatch((number) -> ports.get(number) == port(process));
	}

	private static int port(JavaProcess process) {
		return Integer.parseInt(process.await("bound"));
	}

	private Path file(String name) {
		return this.directory.resolve(name);
	}

	private DeliveryReport report() {
		DeliveryReport report = new DeliveryReport();
		MappedIntArray outcomes = MappedIntArray.open(file("outcomes"));
		MappedIntArray ports = MappedIntArray.open(file("ports"));
		List<MappedIntArray> handled = IntStream.range(0, RECEIVERS)
			.mapToObj((index) -> MappedIntArray.open(file("handled-" + index)))
			.toList();
		int total = this.sender.last("total");
		for (int i = 0; i < total; i++) {
			int number = i;
			int times = handled.stream().mapToInt((counts) -> counts.get(number)).sum();
			report.add(number, outcomes.get(number), ports.get(number), times);
		}
		return report;
	}

	/** The outcomes of all messages. */
	private static final class DeliveryReport {

		private final List<Integer> twice = new ArrayList<>();

		private final List<Integer> refusedButHandled = new ArrayList<>();

		/** The number of lost messages by the port to which they were sent. */
		private final Map<Integer, Integer> lostOnWire = new HashMap<>();

		/** Messages that were accepted, but never handed to a connection. */
		private final List<Integer> neverSent = new ArrayList<>();

		private int refused;

		private void add(int number, int outcome, int port, int times) {
			assertThat(outcome).as("outcome of " + number).isIn(RouterProgram.TAKEN, RouterProgram.REFUSED);
			if (times > 1) {
				this.twice.add(number);
			}
			if (outcome == RouterProgram.REFUSED) {
				this.refused++;
				if (times > 0) {
					this.refusedButHandled.add(number);
				}
			}
			else if (times == 0 && port != 0) {
				this.lostOnWire.merge(port, 1, Integer::sum);
			}
			else if (times == 0) {
				this.neverSent.add(number);
			}
		}

		private int onWire(JavaProcess process) {
			return this.lostOnWire.getOrDefault(port(process), 0);
		}

	}

}
