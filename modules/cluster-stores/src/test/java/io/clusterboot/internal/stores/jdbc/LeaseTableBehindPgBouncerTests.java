package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.clusterboot.internal.stores.lease.ServerProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaseTable} behind PgBouncer in transaction mode. They are skipped if
 * it is not installed.
 */
@Tag("slow")
class LeaseTableBehindPgBouncerTests extends PostgresContract {

	private ServerProcess bouncer;

	private int port;

	@BeforeAll
	void startPgBouncer(@TempDir Path directory) throws IOException {
		this.port = ServerProcess.freePort();
		Files.writeString(directory.resolve("users"), "\"postgres\" \"\"\n\"application\" \"\"\n");
		Files.writeString(directory.resolve("pgbouncer.ini"), """
				[databases]
				postgres = host=127.0.0.1 port=%d
				[pgbouncer]
				listen_addr = 127.0.0.1
				listen_port = %d
				unix_socket_dir =
				auth_type = trust
				auth_file = users
				pool_mode = transaction
				server_round_robin = 1
				ignore_startup_parameters = extra_float_digits
				""".formatted(Relay.portOf(super.url()), this.port));
		// It refuses to run as root.
		assertThat(directory.toFile().setExecutable(true, false)).isTrue();
		this.bouncer = new ServerProcess(directory, ServerProcess.find("pgbouncer"),
				(System.getProperty("user.name").equals("root") ? "-u postgres " : "") + "pgbouncer.ini");
		this.bouncer.awaitAnswer(() -> jdbc().execute("SELECT 1"));
	}

	@AfterAll
	void stopPgBouncer() {
		if (this.bouncer != null) {
			this.bouncer.close();
		}
	}

	@Override
	String url() {
		return "jdbc:postgresql://127.0.0.1:" + this.port + "/postgres";
	}

}
