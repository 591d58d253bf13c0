package io.clusterboot.internal.entities;

import io.clusterboot.internal.entities.protocol.Call;
import io.clusterboot.internal.entities.protocol.Reply;

/** What an instance runs without a caller. It ends with that instance. */
interface OwnWork extends Call {

	/** Runs as a turn of the instance. */
	void run(EntityInstance instance) throws Exception;

	@Override
	default int depth() {
		return 0;
	}

	@Override
	default int bytes() {
		return 0;
	}

	@Override
	default long deadline() {
		return Long.MAX_VALUE;
	}

	@Override
	default boolean isTimer() {
		return true;
	}

	@Override
	default void refuse(Reply reply) {
		// nothing waits for it
	}

}
