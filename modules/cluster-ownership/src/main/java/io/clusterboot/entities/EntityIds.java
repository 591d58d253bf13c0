package io.clusterboot.entities;

import java.util.Collection;
import java.util.stream.IntStream;

/**
 * Lists the entities of one type that are always on. Each of them has an instance on one
 * member, without any call.
 */
@FunctionalInterface
public interface EntityIds {

	/**
	 * Finds the ids. Each member that runs the type calls it every few seconds, and it
	 * may block. If it throws an exception, that member keeps its last list.
	 * @return all ids, not only those of this member
	 */
	Collection<String> list();

	/**
	 * Returns the ids {@code "0"} to {@code size - 1}, as for partitions. Members with
	 * different sizes never run their entities at the same time, provided that the result
	 * itself is the bean.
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
