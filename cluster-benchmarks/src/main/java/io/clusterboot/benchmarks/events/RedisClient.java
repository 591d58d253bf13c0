package io.clusterboot.benchmarks.events;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

import io.clusterboot.benchmarks.local.Members;
import redis.clients.jedis.BinaryJedisPubSub;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/**
 * Jedis, which publishes through a pipeline, and calls the listener on the thread that
 * reads the socket.
 */
final class RedisClient implements EventClient {

	/** The size of a batch that the page of Redis on pipelining suggests. */
	private static final int BATCH_MESSAGES = 10_000;

	private static final int TIMEOUT_MS = 30_000;

	private final byte[] channel = TOPIC.getBytes(StandardCharsets.UTF_8);

	private final Jedis redis;

	private final Pipeline pipeline;

	private int unanswered;

	RedisClient(int serverPort) {
		this.redis = new Jedis(Members.HOST, serverPort, TIMEOUT_MS);
		this.pipeline = this.redis.pipelined();
	}

	@Override
	public void publish(byte[] message) {
		this.pipeline.publish(this.channel, message);
		if (++this.unanswered == BATCH_MESSAGES) {
			flush();
		}
	}

	@Override
	public void flush() {
		this.pipeline.sync();
		this.unanswered = 0;
	}

	@Override
	public void subscribe(Consumer<byte[]> listener) {
		BinaryJedisPubSub subscription = new BinaryJedisPubSub() {

			@Override
			public void onMessage(byte[] channel, byte[] message) {
				listener.accept(message);
			}

		};
		new Thread(() -> this.redis.subscribe(subscription, this.channel), "redis-subscriber").start();
	}

}
