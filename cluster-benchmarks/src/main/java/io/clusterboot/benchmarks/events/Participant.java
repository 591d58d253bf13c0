package io.clusterboot.benchmarks.events;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/**
 * The process of a publisher or a subscriber, which runs until its standard input ends.
 * It reports when it is connected. A publisher then answers each {@link Load} with a
 * {@link Round}.
 */
@Command(name = "participant")
public final class Participant implements Callable<Integer> {

	private static final Duration LOSS_TIMEOUT = Duration.ofSeconds(10);

	@Option(names = "--system", required = true)
	private EventSystem system = EventSystem.clusterboot;

	@Option(names = "--port", required = true)
	private int port;

	@Option(names = "--contact-port", required = true)
	private int contactPort;

	@Option(names = "--scoreboard", required = true)
	private Path scoreboard = Path.of("");

	@Option(names = "--subscriber")
	private @Nullable Integer subscriber;

	private Participant() {
	}

	/**
	 * Runs the process.
	 * @param args the options
	 */
	public static void main(String[] args) {
		System.exit(new CommandLine(new Participant()).execute(args));
	}

	@Override
	public Integer call() throws Exception {
		Scoreboard board = Scoreboard.map(this.scoreboard);
		EventClient client = this.system.connect(this.port, this.contactPort);
		System.out.println("{}");
		if (this.subscriber != null) {
			client.subscribe(new Subscriber(board, this.subscriber)::onMessage);
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		else {
			measureOnRequest(new Publisher(client, board, LOSS_TIMEOUT));
		}
		return 0;
	}

	private static void measureOnRequest(Publisher publisher) throws IOException, TimeoutException {
		BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		JsonMapper mapper = JsonMapper.shared();
		for (String line = requests.readLine(); line != null; line = requests.readLine()) {
			publisher.awaitSubscribers();
			System.out.println(mapper.writeValueAsString(publisher.measure(mapper.readValue(line, Load.class))));
		}
	}

}
