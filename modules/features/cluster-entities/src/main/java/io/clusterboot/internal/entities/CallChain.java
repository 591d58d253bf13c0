package io.clusterboot.internal.entities;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.internal.entities.protocol.Call;
import io.clusterboot.internal.entities.protocol.Turn;
import org.jspecify.annotations.Nullable;

/**
 * The entities that wait for a call.
 *
 * @param entities the entities, the first caller first
 * @param depth see {@link Call#depth}
 */
public record CallChain(List<EntityKey> entities, int depth) {

	/** The chain of a call from outside. */
	public static final CallChain NONE = new CallChain(List.of(), 0);

	private static final int MAX_ENTITIES = 16;

	private static final ThreadLocal<@Nullable Frame> CURRENT = new ThreadLocal<>();

	/**
	 * Returns the chain for a call that the current thread makes.
	 * @param blocking whether the thread waits for the call
	 */
	public static CallChain current(boolean blocking) {
		Frame frame = CURRENT.get();
		if (frame == null) {
			return NONE;
		}
		List<EntityKey> entities = new ArrayList<>();
		if (blocking || frame.asynchronous()) {
			entities.addAll(frame.callers());
			entities.add(frame.entity());
		}
		// calls that do not wait for each other may continue indefinitely
		int deepest = (frame.depth() < Call.PASSIVATION_DEPTH) ? Call.PASSIVATION_DEPTH - 1 : Call.MAX_DEPTH;
		return new CallChain(entities, Math.min(frame.depth() + 1, deepest));
	}

	/** Returns the turn of the current thread; null if it runs none. */
	public static @Nullable Frame frame() {
		return CURRENT.get();
	}

	/** Sets the turn for which the current thread works; null for none. */
	public static void setFrame(@Nullable Frame frame) {
		CURRENT.set(frame);
	}

	/**
	 * Checks that an entity can be called.
	 * @throws EntityCycleException if it cannot
	 */
	void check(EntityKey target) {
		if (this.entities.contains(target)) {
			throw new EntityCycleException("Entities call each other in a cycle: " + describe(target)
					+ ". An entity handles one call at a time, so pass the data as an argument instead");
		}
		if (this.entities.size() >= MAX_ENTITIES) {
			throw new EntityCycleException(
					"More than " + MAX_ENTITIES + " entities would wait for each other: " + describe(target));
		}
	}

	String describe(EntityKey target) {
		return Stream.concat(this.entities.stream(), Stream.of(target))
			.map(EntityKey::toString)
			.collect(Collectors.joining(" -> "));
	}

	/**
	 * A turn, as far as its nested calls need to know it.
	 *
	 * @param callers the entities that wait for it
	 * @param entity the entity that runs it
	 * @param depth its depth
	 * @param asynchronous see {@link EntityMethod#isAsynchronous}
	 * @param turn tells whether it has ended
	 */
	public record Frame(List<EntityKey> callers, EntityKey entity, int depth, boolean asynchronous, Turn turn) {
	}

}
