package io.clusterboot.internal.load;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LoadReporter}.
 */
class LoadReporterTests {

	private static final NodeAddress ADDRESS = new NodeAddress("10.0.0.1", 7946);

	private final Node node = new Node();

	private double heap = 0.5;

	private LoadReporter reporter() {
		return new LoadReporter(this.node, () -> new LoadSampler(() -> this.heap, () -> 0, () -> 0, () -> 0, () -> 0));
	}

	@Test
	void reportsNoLoadBeforeTheNodeIsAMember() {
		try (LoadReporter reporter = reporter()) {
			reporter.sample(0);
			assertThat(this.node.reported).isEmpty();
			assertThat(reporter.last()).isEqualTo(new MemberLoad(500, 0, 0, 0));
			this.node.join(1);
			reporter.sample(1000);
			assertThat(this.node.reported).containsExactly(new MemberLoad(500, 0, 0, 0));
		}
	}

	@Test
	void reportsOnlyChangesButKeepsTheLastSample() {
		this.node.join(1);
		try (LoadReporter reporter = reporter()) {
			reporter.sample(0);
			reporter.sample(60_000);
			assertThat(this.node.reported).hasSize(1);
			this.heap = 0.52;
			reporter.sample(600_000);
			assertThat(this.node.reported).hasSize(1);
			assertThat(reporter.last().heapPermille()).isEqualTo(520);
			this.heap = 0.9;
			reporter.sample(1_200_000);
			assertThat(this.node.reported).hasSize(2).last().isEqualTo(new MemberLoad(900, 0, 0, 0));
		}
	}

	@Test
	void reportsTheLoadAgainAfterARejoin() {
		this.node.join(1);
		try (LoadReporter reporter = reporter()) {
			reporter.sample(0);
			this.node.join(2);
			reporter.sample(100);
			assertThat(this.node.reported).hasSize(2).containsOnly(new MemberLoad(500, 0, 0, 0));
		}
	}

	@Test
	void doesNotDelayTheStartWithTheManagementBeans() {
		AtomicInteger samplers = new AtomicInteger();
		try (LoadReporter reporter = new LoadReporter(this.node, () -> {
			samplers.incrementAndGet();
			return new LoadSampler(() -> 0, () -> 0, () -> 0, () -> 0, () -> 0);
		})) {
			assertThat(samplers).hasValue(0);
			reporter.sample(1000);
			assertThat(samplers).hasValue(1);
		}
	}

	@Test
	@Tag("slow")
	void continuesAfterAFailedSample() throws Exception {
		BlockingQueue<String> samples = new LinkedBlockingQueue<>();
		this.node.join(1);
		try (LoadReporter reporter = new LoadReporter(this.node, (DoubleSupplier) () -> {
			samples.add("sample");
			throw new IllegalStateException("not now");
		})) {
			reporter.start();
			assertThat(samples.poll(20, TimeUnit.SECONDS)).isNotNull();
			assertThat(samples.poll(20, TimeUnit.SECONDS)).isNotNull();
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void samplesTheManagementBeansOfTheJdk() throws Exception {
		this.node.join(1);
		try (LoadReporter reporter = new LoadReporter(this.node, () -> 70_000)) {
			reporter.start();
			MemberLoad reported = this.node.reported.poll(Patience.SECONDS, TimeUnit.SECONDS);
			assertThat(reported).isNotNull();
			assertThat(reported.heapPermille()).isBetween(1, 1000);
			assertThat(reported.queueDelayMicros()).isEqualTo(70_000);
		}
	}

	/** A {@link Cluster} that records the reported loads. */
	private static final class Node implements Cluster {

		private final BlockingQueue<MemberLoad> reported = new LinkedBlockingQueue<>();

		private volatile ClusterState state = ClusterState.outside("test", new NodeId(ADDRESS, 1), 0, List.of());

		private void join(long incarnation) {
			NodeId self = new NodeId(ADDRESS, incarnation);
			this.state = ClusterState.builder("test", self)
				.view(1)
				.agreed(true)
				.members(List.of(Member.builder(self).upNumber(1).build()))
				.build();
		}

		@Override
		public ClusterState state() {
			return this.state;
		}

		@Override
		public CompletableFuture<Void> reportLoad(MemberLoad load) {
			this.reported.add(load);
			return CompletableFuture.completedFuture(null);
		}

		@Override
		public CompletableFuture<Void> leave() {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletableFuture<Void> takeOver() {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletableFuture<Void> leave(NodeAddress address) {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletableFuture<Void> down(NodeAddress address) {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletableFuture<Void> putMetadata(Map<String, String> entries) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
			throw new UnsupportedOperationException();
		}

	}

}
