package io.clusterboot.ownership;

/**
 * This member no longer owns a key, and its work has ended.
 *
 * @param key the key
 * @param token the fencing token that it had
 */
public record OwnershipRevokedEvent(String key, long token) {
}
