package io.clusterboot.internal.spring.ports;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.NotMemberException;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PortPublisher}.
 */
@ExtendWith(OutputCaptureExtension.class)
class PortPublisherTests {

	private final FakeCluster cluster = new FakeCluster();

	private final PortPublisher publisher = new PortPublisher(this.cluster, ServerKind.HTTP);

	@Test
	void publishesThePortBeforeTheNodeIsAMember() {
		this.publisher.publish(8080, null, Map.of("http-secure", "true"));
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080, http-secure=true}");
	}

	@Test
	void doesNotPublishAnUnchangedPort() {
		show(Map.of());
		this.publisher.publish(8080, null, Map.of());
		show(Map.of("http-port", "8080"));
		this.publisher.publish(8080, null, Map.of());
		assertThat(this.cluster.commands()).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# node    | server    | published
			127.0.0.1 | 0.0.0.0   |
			127.0.0.1 | 127.0.0.1 |
			localhost | 127.0.0.1 |
			127.0.0.1 | 127.0.0.2 | 127.0.0.2
			127.0.0.1 | ::1       | ::1
			# This machine does not have the host of the member, so the network translates it.
			192.0.2.1 | 127.0.0.2 |
			""")
	void publishesTheHostOnlyIfThatOfTheNodeMissesTheServer(String node, String server, String published)
			throws UnknownHostException {
		this.cluster.show(FakeCluster.state(2, Member.builder(new NodeId(new NodeAddress(node, 7946), 1)).build()));
		this.publisher.publish(8080, InetAddress.getByName(server), Map.of());
		assertThat(this.publisher.entries().get("clusterboot.http-host")).isEqualTo(published);
	}

	@Test
	void keepsThePortOfTheApplication() {
		show(Map.of("http-port", "80"));
		this.publisher.publish(8080, null, Map.of("http-secure", "true"));
		this.publisher.withdraw();
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void keepsAnotherEntryOfTheApplication() {
		show(Map.of("http-secure", "false"));
		this.publisher.publish(8080, null, Map.of("http-secure", "true"));
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}");
	}

	@Test
	void publishesTheNewPortAfterARestart() {
		show(Map.of());
		this.publisher.withdraw();
		this.publisher.publish(8080, null, Map.of());
		show(Map.of("http-port", "8080"));
		this.publisher.withdraw();
		show(Map.of("http-port", ""));
		this.publisher.publish(8081, null, Map.of());
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}", "put {http-port=}",
				"put {http-port=8081}");
	}

	@Test
	void ignoresAServerWithoutAPort() {
		show(Map.of());
		this.publisher.publish(-1, null, Map.of());
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void logsAFailure(CapturedOutput output) {
		this.cluster.putMetadataCompletesWith(CompletableFuture.failedFuture(new IllegalStateException("too large")));
		show(Map.of());
		this.publisher.publish(8080, null, Map.of());
		assertThat(output).contains("Could not publish the metadata {http-port=8080}").contains("too large");
	}

	@Test
	void doesNotWarnIfTheNodeHasStopped(CapturedOutput output) {
		this.cluster.putMetadataCompletesWith(CompletableFuture.failedFuture(new NotMemberException("stopped")));
		show(Map.of());
		this.publisher.publish(8080, null, Map.of());
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}");
		assertThat(output).doesNotContain("Could not publish");
	}

	private void show(Map<String, String> metadata) {
		this.cluster.show(FakeCluster.state(2, FakeCluster.member(7946, MemberStatus.UP, metadata)));
	}

}
