package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;

/**
 * The contract of {@link LeaseTable} and {@link JdbcContactPoints} on a temporary
 * PostgreSQL server. It is skipped if PostgreSQL is not installed.
 */
abstract class PostgresContract extends JdbcContactPointsContract {

	private PostgresServer server;

	@BeforeAll
	void startServer() throws IOException, InterruptedException {
		this.server = PostgresServer.start().orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
	}

	@AfterAll
	void stopServer() throws IOException, InterruptedException {
		if (this.server != null) {
			this.server.close();
		}
	}

	@Override
	String url() {
		return this.server.url();
	}

	@Override
	String administrator() {
		return "postgres";
	}

	/** Keeps an existing role, because PgBouncer keeps its connections. */
	@Override
	void createUser() {
		jdbc().batchUpdate(
				"DO $$ BEGIN CREATE ROLE application LOGIN; EXCEPTION WHEN duplicate_object THEN NULL; END $$",
				"REVOKE CREATE ON SCHEMA public FROM PUBLIC");
	}

}
