package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.entities.EntityDeadlines;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;

/**
 * A type of entities that this node hosts.
 *
 * @param name its name on the wire
 * @param idleTimeout the time without calls after which an instance is passivated
 * @param maxCallTime the longest time of a turn; null for that of the watchdog
 * @param create creates an object, which may be an {@link EntityLifecycle}
 * @param destroy destroys an object, also after a failure
 * @param methods the methods by their names on the wire
 * @param deadlines names the ids to wake; null if the type stores no deadlines
 * @param listing which ids are always on; null if none is
 */
public record EntityType(String name, Duration idleTimeout, @Nullable Duration maxCallTime, Supplier<Object> create,
		Consumer<Object> destroy, Map<String, EntityMethod> methods, @Nullable EntityDeadlines deadlines,
		@Nullable Listing listing) {

	/** How many types a node may host. */
	public static final int MAX_TYPES = 16;

	/**
	 * Checks the values.
	 * @throws IllegalArgumentException if one is not valid
	 */
	public EntityType {
		checkName(name);
		if (TimeUnit.MILLISECONDS.convert(idleTimeout) <= 0) {
			throw new IllegalArgumentException("The idle timeout of " + name + " must be at least 1 ms");
		}
		methods = Map.copyOf(methods);
	}

	public EntityType with(@Nullable Listing listing) {
		return new EntityType(this.name, this.idleTimeout, this.maxCallTime, this.create, this.destroy, this.methods,
				this.deadlines, listing);
	}

	/** Returns the schedules of its listed ids. */
	List<RunRule> rules() {
		return (this.listing != null) ? this.listing.schedules().stream().map(EntitySchedule::rule).toList()
				: List.of();
	}

	/**
	 * Checks that a name fits into the metadata and into the names of locks.
	 * @throws IllegalArgumentException if it does not
	 */
	public static void checkName(String name) {
		if (!name.matches("[^,/\\p{C}]{1,100}")) {
			throw new IllegalArgumentException(
					"The name of a type of entities must have between 1 and 100 printable characters, without commas and slashes, but is '"
							+ Printable.of(name) + "'");
		}
	}

	/**
	 * The entities of a type that are always on.
	 *
	 * @param ids lists them
	 * @param interval the time between two queries
	 * @param schedules what each of them runs
	 */
	public record Listing(EntityIds ids, Duration interval, List<EntitySchedule> schedules) {
	}

}
