package io.clusterboot.spring.autoconfigure.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.internal.publishing.OncePerState;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.sharing.Finding;
import io.clusterboot.internal.transport.NodeMonitor;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * {@link MeterBinder} for the events, the protocol and the certificate of this node.
 */
final class ClusterRuntimeMetrics implements MeterBinder {

	private static final Duration[] BUCKETS = LongStream
		.of(1, 5, 10, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000)
		.mapToObj(Duration::ofMillis)
		.toArray(Duration[]::new);

	/**
	 * Counters exist from the start, because an alert would miss their first increase.
	 */
	private static final List<String> REJECTIONS = List.of("cluster_name", "protocol_version", "wrong_address",
			"future_incarnation", "too_many_members", "tls");

	private final ClusterRuntime cluster;

	private final @Nullable GrpcTransport transport;

	ClusterRuntimeMetrics(ClusterRuntime cluster, @Nullable GrpcTransport transport) {
		this.cluster = cluster;
		this.transport = transport;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Meters meters = new Meters(registry, this.cluster.state());
		NodeServices.observe(this.cluster, meters::onEvent);
		NodeServices.observe(this.cluster, new OncePerState(meters::describe));
		this.cluster.addMonitor(meters);
		Gauge
			.builder("clusterboot.uncallable", this.cluster, (cluster) -> ClusterRuntime.uncallableFrom(cluster).size())
			.description("Reachable members to which this member cannot connect for messages")
			.register(registry);
		Problems problems = NodeServices.of(this.cluster).problems();
		problems.observeKinds((type) -> Gauge
			.builder("clusterboot.problems", problems,
					(all) -> all.current().stream().filter((problem) -> problem.type().equals(type)).count())
			.description("Problems of this member")
			.tag("type", Finding.nameOf(type.name()))
			.register(registry));
		if (this.transport != null && this.transport.certificateExpiry() != null) {
			TimeGauge
				.builder("clusterboot.certificate.expiry", this.transport, TimeUnit.SECONDS,
						ClusterRuntimeMetrics::secondsUntilExpiry)
				.description("Time until the certificate of this member expires")
				.register(registry);
		}
	}

	private static double secondsUntilExpiry(GrpcTransport transport) {
		Instant expiry = transport.certificateExpiry();
		return (expiry != null) ? (double) Duration.between(Instant.now(), expiry).toSeconds() : Double.NaN;
	}

	private static final class Meters implements NodeMonitor {

		private final MultiGauge info;

		private final MeterProvider<Counter> events;

		private final MeterProvider<Counter> rejections;

		private final DistributionSummary sent;

		private final DistributionSummary received;

		private final Timer probes;

		private final Timer agreement;

		private final Timer lag;

		private Meters(MeterRegistry registry, ClusterState state) {
			this.info = MultiGauge.builder("clusterboot.node")
				.description("Always 1, with the status, cluster and leader of this member as tags")
				.register(registry);
			this.events = Counter.builder("clusterboot.events")
				.description("Cluster events at this member")
				.withRegistry(registry);
			this.rejections = Counter.builder("clusterboot.joins.rejected")
				.description("Attempts of other nodes to join that this member has rejected")
				.withRegistry(registry);
			this.sent = frames("sent", registry);
			this.received = frames("received", registry);
			this.probes = histogram("clusterboot.probes", "Round trips of probes to other members", registry);
			this.agreement = histogram("clusterboot.agreement",
					"Time from a change until all reachable members have seen it", registry);
			this.lag = histogram("clusterboot.eventloop.lag", "Delay of tasks on the event-loop threads of the network",
					registry);
			REJECTIONS.forEach((reason) -> this.rejections.withTag("reason", reason));
			this.events.withTag("type", MemberUnreachableEvent.class.getSimpleName());
			describe(state);
		}

		private static DistributionSummary frames(String direction, MeterRegistry registry) {
			return DistributionSummary.builder("clusterboot.frames")
				.description("Frames with gossip, probes and votes")
				.baseUnit("bytes")
				.tag("direction", direction)
				.register(registry);
		}

		private static Timer histogram(String name, String description, MeterRegistry registry) {
			return Timer.builder(name).description(description).serviceLevelObjectives(BUCKETS).register(registry);
		}

		private void onEvent(ClusterEvent event) {
			this.events.withTag("type", event.getClass().getSimpleName()).increment();
		}

		private void describe(ClusterState state) {
			NodeId leader = state.leader();
			this.info.register(List.of(MultiGauge.Row.of(Tags.of("name", state.name(), "status",
					state.selfMember().map((self) -> self.status().name()).orElse("none"), "cluster.id",
					Objects.toString(state.clusterId(), "none"), "leader",
					(leader != null) ? leader.address().toString() : "none"), 1)));
		}

		@Override
		public void onRejected(String node, String reason, String message) {
			this.rejections.withTag("reason", reason).increment();
		}

		@Override
		public void onFrameSent(int bytes) {
			this.sent.record(bytes);
		}

		@Override
		public void onFrameReceived(int bytes) {
			this.received.record(bytes);
		}

		@Override
		public void onProbeAck(long roundTripNanos) {
			this.probes.record(roundTripNanos, TimeUnit.NANOSECONDS);
		}

		@Override
		public void onEventLoopLag(long nanos) {
			this.lag.record(nanos, TimeUnit.NANOSECONDS);
		}

		@Override
		public void onAgreement(long nanos) {
			this.agreement.record(nanos, TimeUnit.NANOSECONDS);
		}

	}

}
