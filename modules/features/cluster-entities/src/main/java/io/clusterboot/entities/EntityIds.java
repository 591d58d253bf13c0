package io.clusterboot.entities;

import java.util.Collection;
import java.util.stream.IntStream;

/**
 * Lists the entities of one type that are always on. Each of them has an instance on one
 * member, without any call.
 * <p>
 * If the instance of a listed id ends, the id gets a new one after a pause:
 * <ul>
 * <li>After a failure of a scheduled method that repeats, the pause is 100 ms, and twice
 * as long with each further failure in a row, up to 2 s. A slower schedule therefore
 * keeps its pace.</li>
 * <li>After a failure of {@code activate}, a timer, a submitted task or a method with
 * only an {@code initialDelay}, it is 100 ms, and twice as long with each further
 * failure, up to 30 s. The doubling ends when an instance still works after 1 s.</li>
 * <li>After a failure of a method that your code has called, there is no pause, so that
 * bad input cannot keep an entity off.</li>
 * <li>After {@link EntityContext#passivateAfterCall}, the pause is 1 s.</li>
 * </ul>
 * <p>
 * An id that has failed twice in a row is shown as failing. That ends when the scheduled
 * method that has failed succeeds, or, after any other failure, when an instance has
 * lasted 10 s.
 * <p>
 * A run of a method that repeats has not failed if it returns after a rollback, although
 * its instance is replaced. For a timer, a task or a single run, that counts as a
 * failure, with the line {@code Entity discarded} only at the level DEBUG.
 */
@FunctionalInterface
public interface EntityIds {

	/**
	 * Finds the ids. Each member that runs the type calls it every few seconds, and it
	 * may block. If it throws an exception, that member keeps its last list.
	 * <p>
	 * A member also calls it after it has taken over ids from another member. It repeats
	 * a failed call every 5 s, and starts no new call while one hangs. A member on which
	 * it has never succeeded leaves the listed ids to the others. If it fails on all, no
	 * entity starts without a call.
	 * <p>
	 * An id that is null, empty or longer than 255 characters is skipped, and reported as
	 * the problem {@code unread-ids}. If the lists of all types together have more ids
	 * than {@code clusterboot.entities.max-instances}, the member refuses the new list
	 * and keeps its last one, because one member must be able to run all ids if the
	 * others fail.
	 * @return all ids, not only those of this member
	 */
	Collection<String> list();

	/**
	 * Returns the ids {@code "0"} to {@code size - 1}, as for partitions. Members with
	 * different sizes never run their entities at the same time, provided that the result
	 * itself is the bean.
	 * <p>
	 * Partitions of different sizes cover the same data: if you assign rows by the
	 * remainder of their number, partition 3 of 16 has the rows of the partitions 3 and
	 * 19 of 32. So only the members with the size of the one that has been there longest
	 * run partitions. The others start theirs within a second after the last of these has
	 * given them up. If that one still gets calls while its last tasks finish, no
	 * partition runs until it has stopped. A rollback of the deployment works in the same
	 * way.
	 * <p>
	 * During an update that changes the size, the old members that remain must be able to
	 * carry the whole load. Do not keep a canary running with another size, because it
	 * can get all partitions after a failure of the older members.
	 * <p>
	 * To check that all members have the same size, look at {@code locks} in
	 * {@code /actuator/cluster}. Each member with a range holds a lock whose name has the
	 * type and the size, and begins like {@code clusterboot.range/FeedImporter/16/}.
	 * @param size the number of ids, from 1 to 1,000,000
	 * @return the range
	 */
	static EntityIds range(int size) {
		return new Range(size);
	}

	/**
	 * The result of {@link #range}.
	 *
	 * @param size the number of ids
	 */
	record Range(int size) implements EntityIds {

		private static final int MAX_SIZE = 1_000_000;

		public Range {
			if (size < 1 || size > MAX_SIZE) {
				throw new IllegalArgumentException(
						"A range must have between 1 and " + MAX_SIZE + " ids, but this one has " + size);
			}
		}

		@Override
		public Collection<String> list() {
			return IntStream.range(0, this.size).mapToObj(String::valueOf).toList();
		}

	}

}
