package io.clusterboot.ownership;

/**
 * Published when this member no longer owns a singleton, and the work on this member has
 * ended.
 *
 * @param key the name of the singleton
 * @param token the fencing token that this member had as the owner
 */
public record OwnershipRevokedEvent(String key, long token) {
}
