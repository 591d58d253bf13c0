package io.clusterboot.spring.autoconfigure.jdbc;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the tables of the cluster.
 *
 * @param schema Case-sensitive name of the existing database schema that holds the tables
 * of Cluster Boot. Must be the same on all members. Defaults to the schema of the
 * connection.
 * @param initializeSchema Whether a member creates the tables of Cluster Boot if they are
 * missing. Use 'never' if your own migrations create them.
 */
@ConfigurationProperties("clusterboot.jdbc")
public record ClusterJdbcProperties(@Nullable String schema, @DefaultValue("always") Initialization initializeSchema) {

	/** Whether a member creates missing tables. */
	public enum Initialization {

		/** A member creates missing tables. */
		ALWAYS,

		/** A member creates no tables, so your own migration must create them. */
		NEVER

	}

}
