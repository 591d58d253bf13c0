package io.clusterboot.internal.state;

/**
 * The fingerprints of the three tables. Two nodes with equal digests have the same state.
 *
 * @param members the fingerprint of the members table, including the removals counter
 * @param observations the fingerprint of the observations table
 * @param nodeData the fingerprint of the node data table
 */
public record Digest(Fingerprint members, Fingerprint observations, Fingerprint nodeData) {
}
