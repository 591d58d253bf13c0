package io.clusterboot.benchmarks.events;

import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.topics.Topic;

/**
 * A member of Cluster Boot with default settings.
 */
final class ClusterBootClient implements EventClient {

	private final Topic<byte[]> topic;

	ClusterBootClient(int port, int seedPort) {
		ClusterSettings settings = ClusterSettings.builder()
			.address(new NodeAddress(Members.HOST, port))
			.seedNodes(List.of(new NodeAddress(Members.HOST, seedPort)))
			.build();
		this.topic = ClusterNode.start(settings).topics().topic(TOPIC, byte[].class);
	}

	@Override
	public void publish(byte[] message) {
		this.topic.publish(message);
	}

	@Override
	public void subscribe(Consumer<byte[]> listener) {
		this.topic.subscribe(listener::accept);
	}

}
