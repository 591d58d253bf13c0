package io.clusterboot.system;

import java.util.List;

/**
 * A host on which processes run.
 *
 * @param address the IPv4 address
 * @param commandPrefix the command that runs another command on the host, or nothing for
 * this machine
 */
public record Host(String address, List<String> commandPrefix) {

	public static final Host LOOPBACK = new Host("127.0.0.1", List.of());

	public Host {
		commandPrefix = List.copyOf(commandPrefix);
	}

	/** Returns the address as an unsigned number of 32 bits. */
	long number() {
		long number = 0;
		for (String part : this.address.split("\\.")) {
			number = (number << 8) + Integer.parseInt(part);
		}
		return number;
	}

	@Override
	public String toString() {
		return this.address;
	}

}
