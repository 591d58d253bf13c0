package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Host names that only selected processes can resolve. Their addresses can change while
 * the processes run.
 */
final class HostsFile {

	private final Map<String, Host> hosts = new TreeMap<>();

	private final Path file;

	HostsFile(String name) {
		this.file = Path.of("target", name + ".hosts").toAbsolutePath();
		write();
	}

	void put(String name, Host host) {
		this.hosts.put(name, host);
		write();
	}

	/** Overwrites the file in place, because it is mounted in running processes. */
	private void write() {
		List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
		this.hosts.forEach((name, host) -> lines.add(host.address() + " " + name));
		try {
			Files.write(this.file, lines);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the host with a command prefix that lets its processes resolve the names.
	 * The host must be one of a {@link Network}.
	 */
	Host seenFrom(Host host) {
		List<String> commandPrefix = new ArrayList<>(host.commandPrefix());
		commandPrefix
			.addAll(List.of("sh", "-c", "mount --bind \"$0\" /etc/hosts && exec \"$@\"", this.file.toString()));
		return new Host(host.address(), commandPrefix);
	}

}
