package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.util.List;

/**
 * The kinds of failures that the tables tell apart, with the prefixes of their SQL
 * states. Five digits that begin with 9 are a state of H2.
 */
enum SqlFailure {

	/** A table is missing, or a privilege, a schema or a trigger forbids a statement. */
	REFUSED("42", "3F", "P0", "90079", "90096"),

	/** The server refuses the credentials, or one more connection. */
	LOGIN("28", "08004", "53300"),

	/** A concurrent statement has won, and this one has changed nothing. */
	CONFLICT("40001", "40P01", "23505", "23000", "90131"),

	/** The server is not reachable, or it starts or stops. */
	AWAY("08000", "08001", "08003", "08006", "08S01", "57P", "90067");

	/** MariaDB reports a conflict under snapshot isolation with a general state. */
	private static final int RECORD_HAS_CHANGED = 1020;

	@SuppressWarnings("ImmutableEnumChecker")
	private final List<String> states;

	SqlFailure(String... states) {
		this.states = List.of(states);
	}

	boolean matches(SQLException ex) {
		String state = String.valueOf(ex.getSQLState());
		return this.states.stream().anyMatch(state::startsWith)
				|| (this == CONFLICT && ex.getErrorCode() == RECORD_HAS_CHANGED);
	}

}
