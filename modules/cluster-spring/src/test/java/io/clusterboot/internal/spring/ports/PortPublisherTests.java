package io.clusterboot.internal.spring.ports;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.NotMemberException;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeId;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PortPublisher}.
 */
@ExtendWith(OutputCaptureExtension.class)
class PortPublisherTests {

	private final FakeCluster cluster = new FakeCluster();

	private final PortPublisher publisher = new PortPublisher(this.cluster, "http-port");

	@Test
	void publishesThePortImmediatelyIfTheNodeIsAMember() {
		show(Map.of());
		this.publisher.publish(8080, Map.of("http-secure", "true"));
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080, http-secure=true}");
	}

	@Test
	void publishesThePortOnceTheNodeIsAMember() {
		this.publisher.publish(8080, Map.of());
		assertThat(this.cluster.commands()).isEmpty();
		this.publisher.onMemberEvent(up(show(Map.of())));
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}");
	}

	@Test
	void doesNotPublishAnUnchangedPort() {
		show(Map.of());
		this.publisher.publish(8080, Map.of());
		this.publisher.onMemberEvent(up(show(Map.of("http-port", "8080"))));
		assertThat(this.cluster.commands()).hasSize(1);
	}

	@Test
	void publishesThePortForEachIncarnation() {
		show(Map.of());
		this.publisher.publish(8080, Map.of());
		show(Map.of("http-port", "8080"));
		Member next = Member.builder(new NodeId(FakeCluster.SELF, 99_999))
			.roles(FakeCluster.member(7946, MemberStatus.UP).roles())
			.upNumber(5)
			.build();
		this.publisher.onMemberEvent(up(show(next)));
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}", "put {http-port=8080}");
	}

	@Test
	void ignoresOtherMembers() {
		Member other = FakeCluster.member(7947, MemberStatus.UP);
		this.publisher.publish(8080, Map.of());
		ClusterState state = FakeCluster.state(2, FakeCluster.member(7946, MemberStatus.UP), other);
		this.cluster.show(state);
		this.publisher.onMemberEvent(new MemberUpEvent(other, null, state));
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void keepsThePortOfTheApplication() {
		show(Map.of("http-port", "80"));
		this.publisher.publish(8080, Map.of());
		this.publisher.withdraw();
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void publishesTheNewPortAfterARestart() {
		show(Map.of());
		this.publisher.withdraw();
		this.publisher.publish(8080, Map.of());
		show(Map.of("http-port", "8080"));
		this.publisher.withdraw();
		show(Map.of("http-port", ""));
		this.publisher.publish(8081, Map.of());
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}", "put {http-port=}",
				"put {http-port=8081}");
	}

	@Test
	void ignoresAServerWithoutAPort() {
		show(Map.of());
		this.publisher.publish(-1, Map.of());
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void logsAFailure(CapturedOutput output) {
		this.cluster.putMetadataCompletesWith(CompletableFuture.failedFuture(new IllegalStateException("too large")));
		show(Map.of());
		this.publisher.publish(8080, Map.of());
		assertThat(output).contains("Could not publish the metadata http-port=8080").contains("too large");
	}

	@Test
	void doesNotWarnBetweenTwoIncarnations(CapturedOutput output) {
		this.cluster.putMetadataCompletesWith(CompletableFuture.failedFuture(new NotMemberException("merging")));
		show(Map.of());
		this.publisher.publish(8080, Map.of());
		assertThat(this.cluster.commands()).containsExactly("put {http-port=8080}");
		assertThat(output).doesNotContain("Could not publish");
	}

	private Member show(Map<String, String> metadata) {
		return show(FakeCluster.member(7946, MemberStatus.UP, metadata));
	}

	private Member show(Member self) {
		this.cluster.show(FakeCluster.state(2, self));
		return self;
	}

	private MemberEvent up(Member self) {
		return new MemberUpEvent(self, null, this.cluster.state());
	}

}
