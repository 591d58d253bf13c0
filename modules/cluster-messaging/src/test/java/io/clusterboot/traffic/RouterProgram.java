package io.clusterboot.traffic;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.MessageUndeliveredEvent;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;

/**
 * A process that sends numbered messages through a round-robin router at a fixed rate,
 * from the time at which there are enough members until it is terminated. For each
 * message, it records the outcome at the sender and the port to which it was sent.
 */
public final class RouterProgram {

	/** The outcome of a message that the router accepted. */
	static final int TAKEN = 1;

	/** The outcome of a message that the router rejected. */
	static final int REFUSED = 2;

	private static final int PER_SECOND = 10_000;

	private static final int PAYLOAD = 100;

	private static final int REPORT_EVERY = 1000;

	private final MappedIntArray outcomes;

	private final MappedIntArray ports;

	private final Program program;

	private final Router router;

	/** The ports of the members that were UP and reachable in the last state. */
	private final Set<Integer> in = new HashSet<>();

	private final CountDownLatch end = new CountDownLatch(1);

	private final Phaser undecided = new Phaser(1);

	private RouterProgram(Path outcomes, Path ports) {
		this.outcomes = MappedIntArray.open(outcomes);
		this.ports = MappedIntArray.open(ports);
		this.program = Program.create(0, MessagingSettings.DEFAULT, this::sent);
		RouterSettings settings = RouterSettings.builder("numbers", RoutingStrategy.ROUND_ROBIN, Program.HANDLER)
			.role(Program.ROLE)
			.build();
		this.router = new Router(this.program.cluster, this.program.messenger, settings, this.program.executor);
		this.program.messenger.onUndelivered(RouterProgram::lost);
	}

	/**
	 * Runs until the process is killed or terminated.
	 * @param arguments the number of members to wait for, and the files for the outcomes
	 * and the ports
	 */
	public static void main(String[] arguments) {
		new RouterProgram(Path.of(arguments[1]), Path.of(arguments[2])).run(Integer.parseInt(arguments[0]));
	}

	private void sent(NodeAddress address, Envelope envelope) {
		int number = Program.number(envelope.payload());
		if (this.ports.get(number) != 0) {
			Program.say("twice " + number);
		}
		this.ports.set(number, address.port());
	}

	private static void lost(MessageUndeliveredEvent undelivered) {
		Program.say("lost " + undelivered.to().address().port() + " " + undelivered.reason());
	}

	private void run(int members) {
		this.program.start(this::awaitEnd);
		while (ready(this.program.cluster.state()).size() < members) {
			LockSupport.parkNanos(10_000_000);
		}
		Program.say("began");
		long start = System.nanoTime();
		int number = 0;
		while (this.program.cluster.state().clusterId() != null) {
			long due = Math.min(MappedIntArray.CAPACITY, (System.nanoTime() - start) * PER_SECOND / 1_000_000_000);
			while (number < due) {
				look(number);
				tell(number++);
				if (number % REPORT_EVERY == 0) {
					Program.say("told " + number);
				}
			}
			LockSupport.parkNanos(500_000);
		}
		this.undecided.arriveAndAwaitAdvance();
		Program.say("total " + number + " in " + Duration.ofNanos(System.nanoTime() - start).toMillis());
		this.end.countDown();
	}

	/**
	 * Prints the number of the message from which on a member is no longer UP or
	 * reachable.
	 */
	private void look(int number) {
		Set<Integer> ready = ready(this.program.cluster.state());
		this.in.addAll(ready);
		this.in.removeIf((port) -> {
			boolean out = !ready.contains(port);
			if (out) {
				Program.say("out " + port + " " + number);
			}
			return out;
		});
	}

	private static Set<Integer> ready(ClusterState state) {
		Set<Integer> ports = new HashSet<>();
		for (Member member : state.members()) {
			if (member.status() == MemberStatus.UP && member.reachable()) {
				ports.add(member.address().port());
			}
		}
		return ports;
	}

	private void tell(int number) {
		this.undecided.register();
		CompletableFuture<Void> told = this.router.tell(Program.payload(number, PAYLOAD), Map.of(), null);
		told.whenComplete((nothing, failure) -> {
			this.outcomes.set(number, (failure == null) ? TAKEN : REFUSED);
			this.undecided.arriveAndDeregister();
		});
	}

	private void awaitEnd() {
		try {
			this.end.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
