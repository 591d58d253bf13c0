package io.clusterboot.sample.page;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;

import org.springframework.core.ParameterizedTypeReference;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Returns how many messages the members have sent to each other. Each member counts only
 * its own messages, so this controller asks all members and joins their answers.
 */
@RestController
class TrafficController {

	private static final ParameterizedTypeReference<List<Traffic>> TRAFFIC_LIST = new ParameterizedTypeReference<>() {
	};

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	private final Cluster cluster;

	private final ClusterTemplate template;

	private final Messenger messenger;

	TrafficController(Cluster cluster, ClusterTemplate template, Messenger messenger) {
		this.cluster = cluster;
		this.template = template;
		this.messenger = messenger;
	}

	@GetMapping("/traffic")
	CompletableFuture<List<Traffic>> traffic() {
		return this.template.allMembers()
			.withTimeout(TIMEOUT)
			.gather("traffic", "", TRAFFIC_LIST)
			.thenApply((gathered) -> gathered.answers().values().stream().flatMap(List::stream).toList())
			// The request fails if this node is not a member.
			.exceptionally((ex) -> List.of());
	}

	@ClusterListener("traffic")
	List<Traffic> sentByThisNode(String request) {
		String self = this.cluster.self().address().toString();
		return this.messenger.traffic()
			.stream()
			.map((peer) -> new Traffic(self, peer.peer().address().toString(), peer.sent(), peer.sentBytes()))
			.toList();
	}

	/**
	 * The messages from one member to another.
	 *
	 * @param from the address of the sender
	 * @param to the address of the receiver
	 * @param messages the number of messages, answers included
	 * @param bytes the size of their payloads
	 */
	record Traffic(String from, String to, long messages, long bytes) {
	}

}
