package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import io.clusterboot.ClusterException;

/**
 * Thrown if the database refuses to create a table of the cluster, or to write it.
 */
public final class TableRefusedException extends ClusterException {

	private final Table table;

	TableRefusedException(Table table, Session session, SQLException cause) {
		super("The table " + table.tableName()
				+ (session.schema().initialize() ? " cannot be used or created ("
						: " cannot be used, and clusterboot.jdbc.initialize-schema is never (")
				+ cause.getMessage() + "). It needs the privileges " + table.privileges() + ". Create it with: "
				+ session.schema().qualify(session.dialect().create(table), session.dialect()), cause);
		this.table = table;
	}

	/** Combines several refusals, with a paragraph for each. */
	TableRefusedException(List<TableRefusedException> refusals) {
		super(refusals.stream().map(Throwable::getMessage).collect(Collectors.joining("%n%n".formatted())),
				refusals.get(0));
		this.table = refusals.get(0).table;
	}

	Table table() {
		return this.table;
	}

}
