package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.nio.file.Path;

import io.clusterboot.internal.stores.lease.ServerProcess;
import org.junit.jupiter.api.Tag;

/**
 * Tests for {@link LeaseTable} on a MariaDB server. They are skipped if MariaDB is not
 * installed.
 */
@Tag("slow")
class LeaseTableOnMariaDbTests extends MySqlContract {

	@Override
	String scheme() {
		return "mariadb";
	}

	@Override
	ServerProcess start(Path directory, String options) throws IOException, InterruptedException {
		try (ServerProcess installation = new ServerProcess(directory, ServerProcess.find("mariadb-install-db"),
				"--no-defaults --auth-root-authentication-method=normal --skip-test-db --datadir=" + directory
						+ "/data")) {
			installation.awaitSuccess();
		}
		// The default since MariaDB 11.6, which reports more conflicts.
		return new ServerProcess(directory, ServerProcess.find("mariadbd"),
				options + " --loose-innodb-snapshot-isolation=ON");
	}

}
