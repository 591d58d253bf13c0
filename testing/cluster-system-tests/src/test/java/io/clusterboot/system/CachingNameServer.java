package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Assumptions;

/**
 * Two instances of dnsmasq on a host of a {@link Network}. One knows a name, and the
 * other one caches its answer, as CoreDNS does. The cache outlasts a test.
 */
final class CachingNameServer implements AutoCloseable {

	private static final Path DNSMASQ = Path.of("/usr/sbin/dnsmasq");

	private static final int SOURCE_PORT = 5300;

	private final Host host;

	private final Path resolvConf;

	private final String name;

	private final Process cache;

	private Process source;

	CachingNameServer(Host host, Path directory, String name, Host target) throws IOException {
		Assumptions.assumeTrue(Files.isExecutable(DNSMASQ), "dnsmasq is not installed");
		this.host = host;
		this.name = name;
		this.resolvConf = Files.writeString(directory.resolve("resolv.conf"), "nameserver " + host.address() + "\n");
		this.source = startSource(target);
		this.cache = start(53, "--server=127.0.0.1#" + SOURCE_PORT);
	}

	/** Changes the address of the name, but not that in the cache. */
	void moveTo(Host target) throws IOException {
		this.source.destroyForcibly().onExit().join();
		this.source = startSource(target);
	}

	/** Returns what the name leads to on another host. */
	String lookUp(Host client) {
		return ClusterProcess
			.command(Stream.concat(usedBy(client).commandPrefix().stream(), Stream.of("getent", "ahostsv4", this.name))
				.toArray(String[]::new));
	}

	/** Returns a host with a command prefix that lets its processes use this server. */
	Host usedBy(Host client) {
		List<String> commandPrefix = new ArrayList<>(client.commandPrefix());
		commandPrefix.addAll(
				List.of("sh", "-c", "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"", this.resolvConf.toString()));
		return new Host(client.address(), commandPrefix);
	}

	private Process startSource(Host target) throws IOException {
		return start(SOURCE_PORT, "--local=/#/", "--host-record=" + this.name + "," + target.address() + ",3600");
	}

	private Process start(int port, String... options) throws IOException {
		List<String> command = new ArrayList<>(this.host.commandPrefix());
		command.addAll(List.of(DNSMASQ.toString(), "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts",
				"--port=" + port));
		command.addAll(List.of(options));
		Process process = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(this.resolvConf.resolveSibling("dnsmasq-" + port + ".log").toFile())
			.start();
		Fleet.until(() -> Ports.isListening(process, port), Duration.ofSeconds(30), () -> command + " listens");
		return process;
	}

	@Override
	public void close() {
		this.cache.destroyForcibly();
		this.source.destroyForcibly();
	}

}
