package io.clusterboot.ownership;

import java.time.Instant;

import io.clusterboot.NodeAddress;

/**
 * A key and its owner.
 *
 * @param key the key
 * @param lock whether it is a lock of {@link ClusterLocks}
 * @param owner the address of the member that owns it
 * @param token the fencing token
 * @param since since when the member has owned it
 */
public record OwnedKey(String key, boolean lock, NodeAddress owner, long token, Instant since) {
}
