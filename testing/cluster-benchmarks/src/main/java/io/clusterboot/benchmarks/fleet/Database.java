package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.springframework.util.FileSystemUtils;

/**
 * A new PostgreSQL server with the table of the application.
 */
final class Database implements AutoCloseable {

	static final String URL = "jdbc:postgresql://" + Machines.ROUTER + "/postgres";

	static final int ACCOUNTS = 10_000;

	/** On Debian, the programs of the server are not on the search path. */
	private static final String PRELUDE = """
			set -e
			for programs in /usr/lib/postgresql/*/bin; do PATH=$programs:$PATH; done
			cd "$1"
			""";

	private final Path directory = Files.createTempDirectory("fleet-database");

	Database() throws IOException, InterruptedException {
		Machines.run(PRELUDE + """
				chown postgres .
				runuser -u postgres -- initdb -D data -A trust --no-sync
				echo 'host all all 10.77.0.0/16 trust' >>data/pg_hba.conf
				runuser -u postgres -- pg_ctl -D data -l log -w start \\
				  -o "-k $1 -c listen_addresses=$2 -c max_connections=1000 -c fsync=off"
				psql -h "$1" -U postgres -c "CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL);
				  INSERT INTO account SELECT generate_series(0, $3), 0"
				""", this.directory.toString(), Machines.ROUTER, Integer.toString(ACCOUNTS));
	}

	@Override
	public void close() throws IOException, InterruptedException {
		Machines.run(PRELUDE + "runuser -u postgres -- pg_ctl -D data -m immediate -w stop", this.directory.toString());
		FileSystemUtils.deleteRecursively(this.directory);
	}

}
