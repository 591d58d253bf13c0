package io.clusterboot.benchmarks.events;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.local.ReportingProcess;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The processes of a system: its server if it has one, a publisher and the subscribers.
 */
final class Deployment implements AutoCloseable {

	/** In an option of the JVM, stands for the name of the process. */
	static final String NAME_PLACEHOLDER = "{name}";

	/** A fixed heap, so that no measure depends on how far it has grown. */
	private static final List<String> HEAP = List.of("-Xms256m", "-Xmx256m");

	private final EventSystem system;

	private final List<String> javaOptions;

	private final Path scoreboard;

	/** The publisher, followed by the subscribers. */
	private final List<ReportingProcess> participants = new ArrayList<>();

	private @Nullable Process server;

	Deployment(EventSystem system, List<String> javaOptions) throws IOException {
		this.system = system;
		this.javaOptions = javaOptions;
		this.scoreboard = Files.createTempFile("events-", ".scoreboard");
		this.scoreboard.toFile().deleteOnExit();
	}

	/**
	 * Starts the processes one after the other, each on a port that was just free.
	 * @param timedMessages the highest number of timed messages in a round
	 * @throws IOException if a process does not start
	 * @throws InterruptedException if the thread is interrupted
	 */
	void start(int timedMessages) throws IOException, InterruptedException {
		Files.write(this.scoreboard, new byte[Scoreboard.bytes(timedMessages)]);
		int contactPort = FreePorts.one();
		Optional<ServerProgram> program = this.system.server();
		if (program.isPresent()) {
			this.server = program.get().start(contactPort);
		}
		startParticipant("publisher", contactPort, contactPort, List.of());
		for (int i = 0; i < Scoreboard.SUBSCRIBERS; i++) {
			startParticipant("subscriber-" + i, FreePorts.one(), contactPort, List.of("--subscriber=" + i));
		}
	}

	private void startParticipant(String role, int port, int contactPort, List<String> arguments) throws IOException {
		String name = this.system + "-" + role;
		List<String> command = new ArrayList<>(List.of(ReportingProcess.JAVA));
		command.addAll(HEAP);
		command.addAll(this.system.javaOptions());
		this.javaOptions.forEach((option) -> command.add(option.replace(NAME_PLACEHOLDER, name)));
		command.addAll(List.of("-cp", System.getProperty("java.class.path"), Participant.class.getName(),
				"--system=" + this.system, "--port=" + port, "--contact-port=" + contactPort,
				"--scoreboard=" + this.scoreboard));
		command.addAll(arguments);
		ReportingProcess participant = new ReportingProcess(name,
				new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
		this.participants.add(participant);
		participant.nextReport();
	}

	EventSystem system() {
		return this.system;
	}

	Round measure(Load load) throws IOException {
		JsonMapper mapper = JsonMapper.shared();
		return mapper.treeToValue(this.participants.get(0).request(mapper.writeValueAsString(load)), Round.class);
	}

	/** Ends the subscribers first, so that they do not report the loss of the others. */
	@Override
	public void close() {
		for (int i = this.participants.size() - 1; i >= 0; i--) {
			this.participants.get(i).close();
		}
		if (this.server != null) {
			this.server.destroyForcibly();
		}
	}

}
