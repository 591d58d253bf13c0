package io.clusterboot.internal.entities;

/** An entity that knows what its latest turn has done to its fields. */
public interface TrackedEntity {

	/** Whether the call has ended in an interceptor, before the code of the entity. */
	boolean wasRefused();

	/** Returns false if its code may have run in a transaction that did not commit. */
	boolean isSound();

	/** Whether it does something when it is passivated. */
	boolean hasPassivation();

}
