package io.clusterboot.internal.stores.dns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.Assumptions;

import org.springframework.test.util.TestSocketUtils;

/**
 * A dnsmasq on loopback that answers for the domain test.
 */
public final class NameServer implements AutoCloseable {

	private static final Path DNSMASQ = Path.of("/usr/sbin/dnsmasq");

	private final NodeAddress address = new NodeAddress("127.0.0.1", TestSocketUtils.findAvailableTcpPort());

	private Process process;

	public NodeAddress address() {
		return this.address;
	}

	/** Starts the server anew with these records, or skips the test without dnsmasq. */
	public void serve(String... records) throws IOException {
		Assumptions.assumeTrue(Files.isExecutable(DNSMASQ), "dnsmasq is not installed");
		close();
		List<String> command = new ArrayList<>(List.of(DNSMASQ.toString(), "--no-daemon", "--conf-file=/dev/null",
				"--no-resolv", "--no-hosts", "--local=/test/", "--bind-interfaces",
				"--listen-address=" + this.address.host(), "--port=" + this.address.port()));
		command.addAll(List.of(records));
		this.process = new ProcessBuilder(command).start();
	}

	@Override
	public void close() {
		if (this.process != null) {
			this.process.destroyForcibly().onExit().join();
		}
	}

}
