package io.clusterboot.ownership;

/**
 * This member has become the owner of a key, and is about to start its work.
 *
 * @param key the key
 * @param token the fencing token
 */
public record OwnershipGrantedEvent(String key, long token) {
}
