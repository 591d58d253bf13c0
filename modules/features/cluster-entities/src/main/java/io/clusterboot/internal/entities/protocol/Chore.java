package io.clusterboot.internal.entities.protocol;

/** Work in a mailbox that has no caller. */
public interface Chore extends Call {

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
