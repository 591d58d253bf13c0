package io.clusterboot.internal.joining;

import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Recognises an entry of the seed nodes that leads to a node with another address. A vote
 * belongs to the node that has the entry as its address, so this entry has none.
 */
public final class SeedAlias {

	private SeedAlias() {
	}

	/**
	 * Explains an answer from another address than the queried one.
	 * @param seed the entry that was queried
	 * @param response the answer
	 * @return the cause and the remedies as text; null if the entry is the address of the
	 * answering node, or if the answer names no node
	 */
	public static @Nullable String explain(NodeAddress seed, Response response) {
		NodeAddress answering = seed;
		if (response instanceof Response.Starting starting) {
			answering = starting.self().address();
		}
		else if (response instanceof Response.Clustered clustered) {
			answering = clustered.self().address();
		}
		if (answering.equals(seed)) {
			return null;
		}
		return "it leads to a node whose address is " + answering + ". Start that node with clusterboot.host="
				+ seed.host() + ((answering.port() != seed.port()) ? " and clusterboot.port=" + seed.port() : "")
				+ ", or list it once, as " + answering
				+ ". For a name that leads to several nodes, use clusterboot.contact-points.dns-name";
	}

}
