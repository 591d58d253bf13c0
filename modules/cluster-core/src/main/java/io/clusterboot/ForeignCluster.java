package io.clusterboot;

/**
 * Another cluster of the same name that a member has found.
 *
 * @param clusterId the id of the other cluster
 * @param contact the address of the member that last answered
 * @param size the number of its members at that time, at least 1
 */
public record ForeignCluster(ClusterId clusterId, NodeAddress contact, int size) {
}
