package io.clusterboot.standalone;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests nodes with less direct memory than buildpacks allow. The limit is so low that it
 * is always reached if the messages in transit take any.
 */
@Tag("slow")
class DirectMemoryTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void allMembersBroadcastLargePayloads(@TempDir Path directory) throws Exception {
		Path log = directory.resolve("log");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:MaxDirectMemorySize=3M", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
				DirectMemoryTests.class.getName())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("ended").isTrue();
			assertThat(process.exitValue()).as(Files.readString(log)).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	public static void main(String[] arguments) throws InterruptedException {
		List<NodeAddress> seeds = List.of(start(List.of()).cluster().self().address());
		List<ClusterNode> nodes = Stream.generate(() -> start(seeds)).limit(6).toList();
		while (nodes.stream().anyMatch((node) -> node.cluster().state().members().size() < 7)) {
			Thread.sleep(20);
		}
		byte[] payload = new byte[1_000_000];
		List<CompletableFuture<byte[]>> replies = nodes.stream()
			.flatMap((from) -> nodes.stream()
				.map((to) -> from.messenger()
					.<byte[]>ask(to.cluster().self(), "echo", payload, Map.of(), byte[].class, TIMEOUT)))
			.toList();
		replies.forEach((reply) -> assertThat(reply.join()).hasSameSizeAs(payload));
		System.exit(0);
	}

	private static ClusterNode start(List<NodeAddress> seeds) {
		return ClusterNode
			.builder(ClusterSettings.builder()
				.name("shop")
				.address(new NodeAddress("127.0.0.1", 0))
				.seedNodes(seeds)
				.build())
			.handler(HandlerRegistration.of("echo", (message) -> message.payload(), byte[].class))
			.start();
	}

}
