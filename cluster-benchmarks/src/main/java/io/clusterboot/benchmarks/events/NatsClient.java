package io.clusterboot.benchmarks.events;

import java.io.IOException;
import java.util.function.Consumer;

import io.nats.client.Connection;
import io.nats.client.Nats;

/**
 * The official client of NATS with default options. Its own thread sends the published
 * messages at once, and together if several are waiting.
 */
final class NatsClient implements EventClient {

	private final Connection connection;

	NatsClient(int serverPort) throws IOException, InterruptedException {
		this.connection = Nats.connect("nats://" + HOST + ":" + serverPort);
	}

	@Override
	public void publish(byte[] message) {
		this.connection.publish(TOPIC, message);
	}

	@Override
	public void subscribe(Consumer<byte[]> listener) {
		this.connection.createDispatcher((message) -> listener.accept(message.getData())).subscribe(TOPIC);
	}

}
