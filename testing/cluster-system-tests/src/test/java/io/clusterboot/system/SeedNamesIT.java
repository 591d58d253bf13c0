package io.clusterboot.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests seed nodes that are listed by name, on hosts of their own and without
 * {@code clusterboot.host}.
 */
@Tag("long")
@Tag("network")
class SeedNamesIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void namesAndAddressesFormOneClusterAndANameKeepsItsVoteOnAnotherHost() throws IOException {
		try (Network network = Network.create(4)) {
			HostsFile names = new HostsFile("seed-names");
			names.put("debian", network.host(0));
			names.put("lighthouse", network.host(1));
			HostsFile debianNames = new HostsFile("seed-names-debian");
			debianNames.put("debian", new Host("127.0.1.1", List.of()));
			debianNames.put("lighthouse", network.host(1));
			ClusterProcess debian = ClusterProcess.sample("debian")
				.named("debian")
				.on(debianNames.seenFrom(network.host(0)));
			ClusterProcess lighthouse = ClusterProcess.lighthouse("by-name")
				.named("lighthouse")
				.on(names.seenFrom(network.host(1)));
			ClusterProcess literal = ClusterProcess.sample("by-address").on(names.seenFrom(network.host(2)));
			List<ClusterProcess> nodes = List.of(debian, lighthouse, literal);
			nodes.forEach((node) -> node.withoutHost().withSeeds(nodes));
			try (Fleet fleet = new Fleet(nodes)) {
				fleet.startAndAgree();
				awaitAllVotes(fleet);
				String port = ":" + debian.address().substring("debian:".length());
				assertThat(listeningSockets(network.host(0))).contains("127.0.1.1" + port, network.host(0) + port);
				lighthouse.signal("KILL");
				assertThat(lighthouse.awaitExit(TIMEOUT)).isPresent();
				names.put("lighthouse", network.host(3));
				debianNames.put("lighthouse", network.host(3));
				lighthouse.on(names.seenFrom(network.host(3))).start();
				fleet.awaitCluster(nodes, TIMEOUT);
				awaitAllVotes(fleet);
			}
		}
	}

	@Test
	void aNameThatGetsASecondHostEndsTheNodeAndFailsItsNextStart() {
		try (Network network = Network.create(2)) {
			HostsFile names = new HostsFile("scaled-name");
			names.put("shop", network.host(0));
			ClusterProcess node = ClusterProcess.sample("scaled").named("shop").on(names.seenFrom(network.host(0)));
			node.withoutHost().withSeeds(List.of(node));
			try (Fleet fleet = new Fleet(List.of(node))) {
				fleet.startAndAgree();
				names.put("shop second", network.host(1));
				assertEndsWithTheRemedy(node, "Closing the application");
				assertEndsWithTheRemedy(node.start(), "APPLICATION FAILED TO START");
			}
		}
	}

	/** Returns the sockets without the brackets of IPv4 addresses on IPv6 sockets. */
	private static String listeningSockets(Host host) throws IOException {
		List<String> command = new ArrayList<>(host.commandPrefix());
		command.addAll(List.of("ss", "--listening", "--tcp", "--numeric"));
		try (InputStream output = new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
			return new String(output.readAllBytes(), StandardCharsets.UTF_8).replace("]", "");
		}
	}

	private static void assertEndsWithTheRemedy(ClusterProcess node, String line) {
		assertThat(node.awaitExit(TIMEOUT)).contains(1);
		assertThat(String.join("\n", node.log())).contains(line, "clusterboot.contact-points.dns-name=shop");
	}

	private static void awaitAllVotes(Fleet fleet) {
		Map<String, String> expected = fleet.nodes()
			.stream()
			.collect(Collectors.toMap(ClusterProcess::address, (node) -> "votes-here"));
		fleet.await(fleet.nodes(), TIMEOUT, "the votes " + expected, (report) -> votes(report).equals(expected));
	}

	private static Map<String, String> votes(ClusterReport report) {
		return report.json()
			.path("voters")
			.valueStream()
			.collect(Collectors.toMap((voter) -> voter.path("address").asString(),
					(voter) -> voter.path("state").asString()));
	}

}
