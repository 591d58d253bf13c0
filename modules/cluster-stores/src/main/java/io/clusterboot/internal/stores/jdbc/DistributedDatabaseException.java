package io.clusterboot.internal.stores.jdbc;

/**
 * Thrown for a database that speaks a supported protocol, but has a clock on each of its
 * servers. A lease would expire earlier for some nodes than for its holder.
 */
public final class DistributedDatabaseException extends UnsupportedDatabaseException {

	DistributedDatabaseException(String product) {
		super(product + " cannot be the witness, because two members would lead if the clocks of its servers differ. "
				+ "List three nodes in clusterboot.seed-nodes and set clusterboot.quorum.mode=seeds, or on Kubernetes "
				+ "set clusterboot.kubernetes.lease=true. You can also give the witness PostgreSQL, MariaDB or MySQL "
				+ "with @WitnessDataSource. Stop all members before you change the witness");
	}

}
