package io.clusterboot.ownership;

import java.time.Instant;

import io.clusterboot.NodeAddress;

/**
 * A singleton or a lock, and its owner.
 *
 * @param key the name of the singleton or lock
 * @param lock whether the name is that of a lock from {@link ClusterLocks}
 * @param owner the address of the owner
 * @param token the fencing token
 * @param since the time at which the member became the owner
 */
public record OwnedKey(String key, boolean lock, NodeAddress owner, long token, Instant since) {
}
