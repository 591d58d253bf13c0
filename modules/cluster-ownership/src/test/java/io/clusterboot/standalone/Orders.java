package io.clusterboot.standalone;

import java.util.List;

import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.settings.ClusterSettings;

/**
 * The example of {@code docs/reference/standalone.md}.
 */
final class Orders {

	private Orders() {
	}

	static ClusterNode start(NodeAddress self, List<NodeAddress> seedNodes) {
		ClusterSettings settings = ClusterSettings.builder()
			.name("orders")
			.address(self)
			.seedNodes(seedNodes)
			.roles(List.of("orders"))
			.build();
		ClusterNode node = ClusterNode.builder(settings)
			.handler(HandlerRegistration.of("greet", (message) -> "Hello " + message.payload(), String.class))
			.start();
		node.cluster().subscribe((event) -> {
			if (event instanceof MemberUpEvent up) {
				System.out.println(up.member().address() + " is up");
			}
		});
		return node;
	}

}
