package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.nio.file.Path;

import io.clusterboot.internal.stores.lease.ServerProcess;
import org.junit.jupiter.api.Tag;

/**
 * Tests for {@link LeaseTable} on a MySQL server. They are skipped if MySQL is not
 * installed.
 */
@Tag("slow")
class LeaseTableOnMySqlTests extends MySqlContract {

	@Override
	String scheme() {
		return "mysql";
	}

	@Override
	ServerProcess start(Path directory, String options) throws IOException, InterruptedException {
		Path program = ServerProcess.find("mysqld");
		try (ServerProcess installation = new ServerProcess(directory, program, options + " --initialize-insecure")) {
			installation.awaitSuccess();
		}
		return new ServerProcess(directory, program, options + " --loose-mysqlx=OFF --skip-log-bin");
	}

}
