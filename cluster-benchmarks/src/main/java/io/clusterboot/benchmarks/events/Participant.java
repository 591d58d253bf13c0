package io.clusterboot.benchmarks.events;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

import tools.jackson.databind.json.JsonMapper;

/**
 * The process of a publisher or a subscriber, which runs until its standard input ends.
 * It reports when it is connected. A publisher then answers each {@link Load} with a
 * {@link Round}.
 */
public final class Participant {

	static final String PUBLISHER = "publisher";

	private static final Duration LOSS_TIMEOUT = Duration.ofSeconds(10);

	private Participant() {
	}

	/**
	 * Runs the process.
	 * @param args the system, {@link #PUBLISHER} or the number of the subscriber, a free
	 * port, the port of the server or of the first member, and the file of the scoreboard
	 */
	public static void main(String[] args) throws IOException, TimeoutException {
		// threads of the client would keep a failed process alive
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			thread.getThreadGroup().uncaughtException(thread, failure);
			System.exit(1);
		});
		int contactPort = Integer.parseInt(args[3]);
		Scoreboard board = Scoreboard.map(Path.of(args[4]));
		EventClient client = args[0].equals("redis") ? new RedisClient(contactPort)
				: new ClusterBootClient(Integer.parseInt(args[2]), contactPort);
		System.out.println("{}");
		if (args[1].equals(PUBLISHER)) {
			measureOnRequest(new Publisher(client, board, LOSS_TIMEOUT));
		}
		else {
			client.subscribe(new Subscriber(board, Integer.parseInt(args[1]))::onMessage);
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		System.exit(0);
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
