package io.clusterboot.internal.spring.websocket;

import java.util.List;
import java.util.stream.Collectors;

import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.ReplicaCheck;

import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;

/**
 * Finds a simple broker without shared destinations.
 *
 * @param shared whether the application lists destinations
 */
public record BrokerCheck(boolean shared) implements ReplicaCheck {

	@Override
	public List<LocalItem> find(Inspection application) {
		if (this.shared || application.existing(SimpleBrokerMessageHandler.class).isEmpty()) {
			return List.of();
		}
		boolean alone = application.existing(AbstractBrokerMessageHandler.class).size() == 1;
		String patterns = application.existing(SimpleBrokerMessageHandler.class)
			.values()
			.stream()
			.flatMap((broker) -> broker.getDestinationPrefixes().stream())
			.filter((prefix) -> !prefix.startsWith("/"))
			.map((prefix) -> "," + prefix + ((prefix.endsWith(".") || prefix.endsWith("/")) ? "**" : ".**"))
			.collect(Collectors.joining("", "/**", ""));
		return List.of(new LocalItem("websocket-broker", "A STOMP message reaches only the browsers of one member.",
				alone ? "Set `clusterboot.websocket.destinations=" + patterns
						+ "`, unless code on each member already sends to its own browsers"
						: "Move the prefixes of enableSimpleBroker to the broker relay"));
	}

}
