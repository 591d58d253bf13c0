package io.clusterboot.internal.state;

/**
 * A record that only one node writes. A higher version replaces it.
 */
interface Versioned extends Keyed {

	/**
	 * Returns the version of the record.
	 * @return the version, which rises with each change
	 */
	long version();

}
