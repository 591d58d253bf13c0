package io.clusterboot.benchmarks.events;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The measured systems. */
enum EventSystem {

	clusterboot, redis, nats, hazelcast;

	/** Returns the server, unless the processes talk to each other directly. */
	Optional<ServerProgram> server() {
		return switch (this) {
			case redis -> Optional.of(ServerProgram.REDIS);
			case nats -> Optional.of(ServerProgram.NATS);
			case clusterboot, hazelcast -> Optional.empty();
		};
	}

	/** Returns the options of the JVM that the system asks for to be fast. */
	List<String> javaOptions() {
		return (this == hazelcast) ? HazelcastClient.JAVA_OPTIONS : List.of();
	}

	/**
	 * Connects this process.
	 * @param port a free port for this process
	 * @param contactPort the port of the server, or of the first member
	 * @return the client
	 * @throws IOException if the server cannot be reached
	 * @throws InterruptedException if the thread is interrupted
	 */
	EventClient connect(int port, int contactPort) throws IOException, InterruptedException {
		return switch (this) {
			case clusterboot -> new ClusterBootClient(port, contactPort);
			case redis -> new RedisClient(contactPort);
			case nats -> new NatsClient(contactPort);
			case hazelcast -> new HazelcastClient(port, contactPort);
		};
	}

}
