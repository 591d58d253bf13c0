package io.clusterboot.benchmarks.ownership;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.ownership.MemberProcesses.Member;
import io.clusterboot.benchmarks.ownership.SingletonMember.Event;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the time from the failure of the owner of a singleton until the singleton runs
 * at another member. Starts a new cluster and prints one line of JSON for each failure.
 */
@Command(name = "takeover",
		description = "Measures the time from the failure of its owner until a singleton runs at another member.",
		mixinStandardHelpOptions = true)
public final class TakeoverCommand extends BenchmarkCommand {

	private static final int FIRST_PORT = 15_811;

	/** Each topology has its own ports, so that they can be measured at the same time. */
	private static final int PORTS_PER_TOPOLOGY = 10;

	/** The time between the start of the singleton and the earliest failure. */
	private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

	/**
	 * The rounds spread their failures over this period, because the result depends on
	 * the time since the last renewal of a lease.
	 */
	private static final Duration SPREAD = Duration.ofSeconds(4);

	@Option(names = "--topology", required = true, description = "The topology: ${COMPLETION-CANDIDATES}.")
	private Topology topology = Topology.seeds;

	@Option(names = "--faults", split = ",", defaultValue = "kill,freeze",
			description = "What happens to the owner. Defaults to ${DEFAULT-VALUE}.")
	private List<Fault> faults = List.of();

	@Option(names = "--rounds", defaultValue = "5", description = "The number of rounds. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--postgresql", defaultValue = "jdbc:postgresql://127.0.0.1/postgres?user=postgres",
			description = "The JDBC URL of the witness, a PostgreSQL server. Defaults to ${DEFAULT-VALUE}.")
	private String postgresql = "";

	TakeoverCommand() {
	}

	@Override
	public Integer call() throws IOException, InterruptedException, TimeoutException {
		for (int round = 0; round < this.rounds; round++) {
			Duration wait = SETTLE_TIME.plus(SPREAD.multipliedBy(round).dividedBy(this.rounds));
			for (Fault fault : this.faults) {
				for (Role owner : Role.values()) {
					Takeover takeover = new Takeover(this.topology, fault, owner, measure(fault, owner, wait));
					printJson(takeover);
				}
			}
		}
		return 0;
	}

	private long measure(Fault fault, Role role, Duration wait)
			throws IOException, InterruptedException, TimeoutException {
		try (MemberProcesses processes = new MemberProcesses()) {
			List<Member> members = startCluster(processes);
			Member leader = processes.next(Event.LEADS).member();
			Member owner = (role == Role.leader) ? leader
					: members.stream().filter((member) -> !member.equals(leader)).findFirst().orElseThrow();
			claim(owner);
			processes.next(Event.STARTED);
			members.remove(owner);
			for (Member other : members) {
				claim(other);
			}
			Thread.sleep(wait.toMillis());
			long failedAt = SingletonMember.now();
			signal(owner, fault);
			long micros = processes.next(Event.STARTED).micros() - failedAt;
			if (micros < 0) {
				throw new IllegalStateException("The singleton moved before its owner failed");
			}
			return TimeUnit.MICROSECONDS.toMillis(micros);
		}
	}

	private List<Member> startCluster(MemberProcesses processes)
			throws IOException, InterruptedException, TimeoutException {
		int firstPort = FIRST_PORT + PORTS_PER_TOPOLOGY * List.of(Topology.values()).indexOf(this.topology);
		// With a new name, the cluster does not wait for the lease of the former one.
		String name = "takeover-" + UUID.randomUUID();
		List<Member> members = new ArrayList<>();
		for (int i = 0; i < this.topology.members(); i++) {
			members.add(processes.start(TakeoverMember.class, firstPort + i, Integer.toString(firstPort),
					this.topology.name(), name, this.postgresql));
		}
		for (int i = 0; i < members.size(); i++) {
			processes.next(Event.READY);
		}
		return members;
	}

	private static void claim(Member member) throws IOException {
		OutputStream input = member.process().getOutputStream();
		input.write('\n');
		input.flush();
	}

	private static void signal(Member member, Fault fault) throws IOException, InterruptedException {
		String pid = Long.toString(member.process().pid());
		if (new ProcessBuilder("kill", "-" + fault.signal, pid).inheritIO().start().waitFor() != 0) {
			throw new IOException("SIG" + fault.signal + " could not be sent to process " + pid);
		}
	}

	/** What happens to the owner. */
	enum Fault {

		/** The process ends, and its port refuses connections. */
		kill("KILL"),

		/** The process is paused, and its sockets stay open. */
		freeze("STOP");

		private final String signal;

		Fault(String signal) {
			this.signal = signal;
		}

	}

	/** The result of one failure. */
	record Takeover(Topology topology, Fault fault, Role owner, long millis) {
	}

}
