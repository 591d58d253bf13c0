package io.clusterboot.entities;

import java.util.Collection;
import java.util.stream.IntStream;

/**
 * Lists the entities of one type that are always on. Each listed id has an instance on
 * one member, even if it is never called.
 * <p>
 * If the instance of a listed id ends, the id gets a new instance after a pause:
 * <ul>
 * <li>After a failure of a scheduled method that repeats, the pause is 100 ms, and
 * doubles with each further failure in a row, up to 2 s. The pause therefore does not
 * delay a method with a longer interval.</li>
 * <li>After a failure of {@code activate}, a timer, a submitted task or a method with
 * only an {@code initialDelay}, the pause is 100 ms, and doubles with each further
 * failure, up to 30 s. Once an instance has worked for 1 s, the next pause is 100 ms
 * again.</li>
 * <li>After a failure of a method that your code has called, there is no pause, so that
 * bad input cannot keep an entity from running.</li>
 * <li>After {@link EntityContext#passivateAfterCall}, the pause is 1 s.</li>
 * </ul>
 * <p>
 * An id that has failed twice in a row is shown as failing. If a scheduled method has
 * failed, the id is shown as failing until that method succeeds. After any other failure,
 * the id is shown as failing until an instance has lasted 10 s.
 * <p>
 * If a repeating scheduled method returns normally after a rollback, its instance is
 * replaced, but the run does not count as failed. If a timer, a submitted task or a
 * method with only an {@code initialDelay} returns after a rollback, that does count as a
 * failure, and the line {@code Entity discarded} is logged only at the level DEBUG.
 */
@FunctionalInterface
public interface EntityIds {

	/**
	 * Finds the ids. Each member that runs the type calls this method every few seconds.
	 * The method may block. If the method throws an exception, the member keeps its last
	 * list.
	 * <p>
	 * A member also calls this method after taking over ids from another member. The
	 * member retries a failed call every 5 s, and starts no new call while a call hangs.
	 * A member on which the method has never succeeded leaves the listed ids to the other
	 * members. If the method fails on all members, an entity starts only when it is
	 * called.
	 * <p>
	 * An id that is null, empty or longer than 255 characters is skipped, and reported as
	 * the problem {@code unread-ids}. If the lists of all types together have more ids
	 * than {@code clusterboot.entities.max-instances}, the member refuses the new list
	 * and keeps its last one, because one member must be able to run all ids if all other
	 * members fail.
	 * @return all ids, not only those of this member
	 */
	Collection<String> list();

	/**
	 * Returns the ids {@code "0"} to {@code size - 1}, for example to number partitions.
	 * Two members that have different sizes for the range never run its entities at the
	 * same time, provided that the result of this method is the bean itself.
	 * <p>
	 * Partitions of different sizes cover the same data: if you assign rows by the
	 * remainder of their number, partition 3 of 16 has the rows of the partitions 3 and
	 * 19 of 32. So only one size is active at a time: that of the member that has had the
	 * range longest. Members with another size start their partitions within a second
	 * after the last member with the active size has given its partitions up. If that
	 * last member's entities still get calls while its final tasks finish, no partition
	 * runs until the member has stopped. A rollback of the deployment works in the same
	 * way.
	 * <p>
	 * During an update that changes the size, the old members that remain must be able to
	 * carry the whole load. Do not keep a canary running with another size, because the
	 * canary can get all partitions if the older members fail.
	 * <p>
	 * To check that all members have the same size, look at {@code locks} in
	 * {@code /actuator/cluster}. Each member with a range holds a lock whose name
	 * contains the type and the size. The name begins, for example, with
	 * {@code clusterboot.range/FeedImporter/16/}.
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
