package io.clusterboot.benchmarks.replicas;

import io.clusterboot.spring.ClusterWide;

/**
 * Each answer, event and message. Its JSON has about 100 bytes.
 *
 * @param key the key or id that was asked for
 * @param count the number of the event or message, or of the call of an entity
 * @param replica the replica that has created the item
 * @param text a description
 */
@ClusterWide
record Item(int key, long count, int replica, String text) {

	Item(int key, long count, int replica) {
		this(key, count, replica, "A description that fills the JSON up to 100 bytes.");
	}

}
