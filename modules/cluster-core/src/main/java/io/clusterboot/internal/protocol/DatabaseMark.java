package io.clusterboot.internal.protocol;

/**
 * The row that a process writes to its database. Calls carry it next to their request and
 * their response, and the engine ignores it.
 *
 * @param id the id of the row, which is random for each process
 * @param state whether the row can be expected in the database
 */
public record DatabaseMark(String id, State state) {

	/** The result of the last attempt to use the database. */
	public enum State {

		PENDING, WRITTEN, AWAY

	}

}
