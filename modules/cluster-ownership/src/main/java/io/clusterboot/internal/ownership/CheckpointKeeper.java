package io.clusterboot.internal.ownership;

/** A claim whose owner can leave a checkpoint after its lease has expired. */
public interface CheckpointKeeper {

	/**
	 * Replaces the last checkpoint of the owner, without waiting for a leader. It reaches
	 * the next owner with the release of the key, or with the next claim of this member.
	 * Call this from {@code onRevoked}, after all work has ended.
	 */
	void keepCheckpoint(String text);

}
