package io.clusterboot.benchmarks.events;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.benchmarks.local.Comparison;
import io.clusterboot.benchmarks.local.Contender;
import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.local.RedisServer;
import io.clusterboot.benchmarks.local.ReportingProcess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures messages from one publisher to four subscriber processes.
 */
@Command(name = "events", description = "Measures messages to four subscriber processes, next to Redis.")
public final class EventsCommand extends Comparison {

	/** By how many messages the publisher may lead the slowest subscriber. */
	private static final int WINDOW = 30_000;

	/** The messages per second while times are measured. */
	private static final int FIXED_RATE = 1000;

	/** At this fixed rate, the JIT compiler sees enough single messages. */
	private static final int WARMUP_RATE = 5000;

	/** A fixed heap, so that no measure depends on how far it has grown. */
	private static final List<String> HEAP = List.of("-Xms256m", "-Xmx256m");

	@Option(names = "--java-option", description = "An option for the JVMs of publishers and subscribers, in which "
			+ "{name} stands for the name of the process. Can be repeated.")
	private List<String> javaOptions = List.of();

	EventsCommand() {
		super(List.of("clusterboot", "redis"), 30, 7, 2000);
	}

	@Override
	protected Contender start(String system) throws IOException {
		Path board = Files.createTempFile("events-", ".scoreboard");
		board.toFile().deleteOnExit();
		Files.write(board, new byte[Scoreboard.bytes(load(true).timedMessages())]);
		int contactPort = system.equals("redis") ? closeAtEnd(new RedisServer()).port() : FreePorts.one();
		ReportingProcess publisher = start(system, Participant.PUBLISHER, contactPort, contactPort, board);
		for (int i = 0; i < Scoreboard.SUBSCRIBERS; i++) {
			start(system, Integer.toString(i), FreePorts.one(), contactPort, board);
		}
		return (duration, warmup) -> measure(system, publisher, load(warmup));
	}

	private ReportingProcess start(String system, String role, int port, int contactPort, Path board)
			throws IOException {
		String name = system + "-" + role;
		List<String> options = new ArrayList<>(HEAP);
		this.javaOptions.forEach((option) -> options.add(option.replace("{name}", name)));
		ReportingProcess participant = closeAtEnd(ReportingProcess.of(name, options, Participant.class, system, role,
				Integer.toString(port), Integer.toString(contactPort), board.toString()));
		participant.nextReport();
		return participant;
	}

	private Load load(boolean warmup) {
		return new Load(duration().toMillis(), WINDOW, warmup ? WARMUP_RATE : FIXED_RATE);
	}

	private static Map<String, Long> measure(String system, ReportingProcess publisher, Load load) throws IOException {
		JsonMapper mapper = JsonMapper.shared();
		Round round = mapper.treeToValue(publisher.request(mapper.writeValueAsString(load)), Round.class);
		if (!round.valid()) {
			throw new IllegalStateException(system + " has lost, repeated or reordered a message");
		}
		return Map.of("perSecond", round.perSecond(), "p50Micros", round.p50Micros(), "p99Micros", round.p99Micros());
	}

}
