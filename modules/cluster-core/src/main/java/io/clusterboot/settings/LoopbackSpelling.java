package io.clusterboot.settings;

import java.util.List;

import io.clusterboot.NodeAddress;

/**
 * Treats {@code localhost} and {@code 127.0.0.1} as one host, which needs no lookup (RFC
 * 6761, section 6.3). Other entries of the seed nodes are never merged: the answers of a
 * name server differ between nodes, and all nodes must count the same voters.
 */
final class LoopbackSpelling {

	private static final String NAME = "localhost";

	private static final String LITERAL = "127.0.0.1";

	private LoopbackSpelling() {
	}

	/** Lists each seed node once. Of two spellings, the IP address remains. */
	static List<NodeAddress> distinct(List<NodeAddress> seedNodes) {
		return seedNodes.stream()
			.filter((seed) -> !(seed.host().equals(NAME) && seedNodes.contains(respell(seed))))
			.distinct()
			.toList();
	}

	/** Returns an address in the spelling that it has among the seed nodes. */
	static NodeAddress asListed(NodeAddress address, List<NodeAddress> seedNodes) {
		return seedNodes.contains(respell(address)) ? respell(address) : address;
	}

	private static NodeAddress respell(NodeAddress address) {
		return switch (address.host()) {
			case NAME -> new NodeAddress(LITERAL, address.port());
			case LITERAL -> new NodeAddress(NAME, address.port());
			default -> address;
		};
	}

}
