package io.clusterboot.internal.stores.jdbc;

import java.time.Duration;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A process that tries to acquire one lease after another, and prints those that it
 * acquires.
 */
final class LeaseContender {

	private LeaseContender() {
	}

	/**
	 * Runs the process.
	 * @param args URL of the database, its user, the host of the owner, and the number of
	 * leases
	 */
	public static void main(String[] args) {
		NodeId owner = new NodeId(new NodeAddress(args[2], 1), 1);
		LeaseTable leases = new LeaseTable(new DriverManagerDataSource(args[0], args[1], ""));
		for (int i = 0; i < Integer.parseInt(args[3]); i++) {
			if (leases.acquire("contended " + i, owner, Duration.ofHours(1)).isPresent()) {
				System.out.println("acquired " + i);
			}
		}
		System.out.println("done");
	}

}
