package io.clusterboot.internal.entities;

import io.clusterboot.internal.entities.protocol.Chore;

/** What an instance runs without a caller. It ends with that instance. */
interface OwnWork extends Chore {

	/** Runs as a turn of the instance. */
	void run(EntityInstance instance) throws Exception;

}
