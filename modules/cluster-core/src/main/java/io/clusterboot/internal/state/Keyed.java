package io.clusterboot.internal.state;

import io.clusterboot.NodeId;

/**
 * A record of a replicated table.
 */
interface Keyed {

	/**
	 * Returns the node that the record belongs to.
	 * @return the key within the table
	 */
	NodeId key();

	/**
	 * Returns the contribution of the record to the fingerprint of the table.
	 * @return the hash of all mutable parts
	 */
	Fingerprint hash();

	/**
	 * Returns the maximum size of the encoded record.
	 * @return the size in bytes
	 */
	int maxBytes();

}
