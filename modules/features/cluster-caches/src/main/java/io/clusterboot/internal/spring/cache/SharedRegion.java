package io.clusterboot.internal.spring.cache;

/**
 * Cached data outside Spring's caches that is invalidated as a whole, under the same
 * bounds as they are.
 */
public final class SharedRegion {

	private final SharedCache shared;

	SharedRegion(SharedCache shared) {
		this.shared = shared;
	}

	/** Precedes each read, and invalidates the region if that is due. */
	public void enforceBound() {
		this.shared.local().enforceBound();
	}

	/** Invalidates the region on the other members. It follows the commit of a change. */
	public void announce() {
		this.shared.announce();
	}

	/** The data of a region on this member. */
	@FunctionalInterface
	public interface Storage {

		/** Empties it after a change, which older transactions have not seen. */
		void invalidate();

		/** Empties it at the limit of age, which is no change. */
		default void expire() {
		}

	}

}
