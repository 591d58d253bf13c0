package io.clusterboot.internal.stores.jdbc;

import io.clusterboot.ClusterException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the {@link LeaseTable} cannot be used or created.
 */
class LeaseTableException extends ClusterException {

	LeaseTableException(@Nullable String reason, Throwable cause) {
		super("The table clusterboot_lease cannot be used or created (" + reason + "). Create it with: "
				+ LeaseTable.CREATE_TABLE, cause);
	}

}
