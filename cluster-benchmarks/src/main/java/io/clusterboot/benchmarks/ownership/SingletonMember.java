package io.clusterboot.benchmarks.ownership;

import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A process that claims the singleton until its standard input ends. It prints the time
 * of each event in µs, by the clock that all processes of the machine share.
 */
public final class SingletonMember {

	static final int MEMBERS = 3;

	private SingletonMember() {
	}

	/**
	 * Runs the member.
	 * @param args the port, the system, and the first of the ports of all members
	 * @throws Exception if the member cannot start or leave
	 */
	public static void main(String[] args) throws Exception {
		int port = Integer.parseInt(args[0]);
		int firstPort = Integer.parseInt(args[2]);
		try (AutoCloseable member = OwnershipCommand.System.valueOf(args[1]).startSingleton(port, firstPort)) {
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		System.exit(0);
	}

	static void report(Event event) {
		System.out.println(event + " " + now());
	}

	static long now() {
		return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
	}

	/** What a member reports. */
	enum Event {

		/** The member knows all others. */
		READY,

		/** The member is the leader. */
		LEADS,

		/** The work of the singleton starts. */
		STARTED,

		/** The work of the singleton has ended. */
		STOPPED

	}

}
