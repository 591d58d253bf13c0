package io.clusterboot.benchmarks.events;

import java.util.List;
import java.util.function.Consumer;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.topic.ITopic;
import io.clusterboot.benchmarks.local.LoopbackHazelcast;

/**
 * An embedded member of Hazelcast. Without global ordering, which is the default,
 * {@link ITopic#publish} only queues the message for the other members.
 */
final class HazelcastClient implements EventClient {

	static final List<String> JAVA_OPTIONS = List.of("--add-modules=java.se",
			"--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED", "--add-opens=java.base/java.lang=ALL-UNNAMED",
			"--add-opens=java.base/sun.nio.ch=ALL-UNNAMED", "--add-opens=java.management/sun.management=ALL-UNNAMED",
			"--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

	private final ITopic<byte[]> topic;

	HazelcastClient(int port, int seedPort) {
		this.topic = Hazelcast.newHazelcastInstance(LoopbackHazelcast.config(port, seedPort)).getTopic(TOPIC);
	}

	@Override
	public void publish(byte[] message) {
		this.topic.publish(message);
	}

	@Override
	public void subscribe(Consumer<byte[]> listener) {
		this.topic.addMessageListener((message) -> listener.accept(message.getMessageObject()));
	}

}
