package io.clusterboot.internal.state;

import java.util.Collection;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;

/**
 * Computes the maximum size of encoded records in bytes. It follows from the lengths of
 * their texts, without encoding them.
 */
public final class EncodedSizes {

	/** Numbers, tags and lengths of a record. */
	static final int RECORD = 24;

	/** The four numbers of a load with their tags. */
	static final int LOAD = 20;

	/** Numbers, tags and lengths of an id, and a reference to it. */
	private static final int ID = 32;

	/** Tags, lengths and a number of an entry. */
	private static final int TEXT = 8;

	/** UTF-8 needs at most three bytes for a char. */
	private static final int BYTES_PER_CHAR = 3;

	private EncodedSizes() {
	}

	/**
	 * Returns the maximum size of a node id or tombstone.
	 * @param id the id
	 * @return the size in bytes
	 */
	public static int of(NodeId id) {
		return ID + id.address().host().length();
	}

	static int ofAddresses(Collection<NodeAddress> addresses) {
		int sum = 0;
		for (NodeAddress address : addresses) {
			sum += TEXT + address.host().length();
		}
		return sum;
	}

	static int of(String text) {
		return TEXT + BYTES_PER_CHAR * text.length();
	}

	static int of(Collection<? extends Keyed> records) {
		int sum = 0;
		for (Keyed record : records) {
			sum += record.maxBytes();
		}
		return sum;
	}

}
