package io.clusterboot.internal.spring.ports;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.logging.Loggers;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Delays the shutdown of an application that has a web or gRPC server. During the delay,
 * the node still serves all requests, while load balancers and other members switch to
 * other nodes: Spring Boot has already published {@code REFUSING_TRAFFIC}, and this
 * listener removes the ports of the servers from the metadata of the node.
 * <p>
 * If no other member can take over, the application stops immediately.
 */
public final class ShutdownDelay implements ApplicationListener<ContextClosedEvent>, Ordered {

	private static final Duration MAX_DELAY = Duration.ofMinutes(10);

	private static final Set<String> PORT_KEYS = Set.of(ServerKind.HTTP.portKey(), ServerKind.GRPC.portKey());

	private static final Set<MemberStatus> SERVING_STATUSES = Set.of(MemberStatus.UP, MemberStatus.WEAKLY_UP);

	private final Cluster cluster;

	private final ApplicationContext context;

	private final Duration delay;

	private final Consumer<Duration> sleep;

	public ShutdownDelay(Cluster cluster, ApplicationContext context, Duration delay) {
		this(cluster, context, delay, ShutdownDelay::sleep);
	}

	public ShutdownDelay(Cluster cluster, ApplicationContext context, Duration delay, Consumer<Duration> sleep) {
		if (delay.isNegative() || delay.compareTo(MAX_DELAY) > 0) {
			throw new InvalidSettingException("clusterboot.shutdown-delay",
					delay + " is out of range, it must be between 0 and " + MAX_DELAY);
		}
		this.cluster = cluster;
		this.context = context;
		this.delay = delay;
		this.sleep = sleep;
	}

	/** Runs before Spring's executors, which reject tasks after this event. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		// Events of child contexts arrive here as well.
		if (event.getApplicationContext() == this.context) {
			await("Shutting down");
		}
	}

	/** Turns traffic away from a drained application, as a shutdown does. */
	public static CompletableFuture<Void> drain(ApplicationContext context) {
		AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
		context.getBeanProvider(ShutdownDelay.class).ifAvailable((delay) -> delay.await("Draining"));
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Withdraws the ports and waits for the delay.
	 * @param activity the start of the log line
	 */
	private void await(String activity) {
		ClusterState state = this.cluster.state();
		Map<String, String> withdrawn = state.selfMember().map(ShutdownDelay::clearedPorts).orElse(Map.of());
		if (withdrawn.isEmpty() || !hasOtherMember(state)) {
			return;
		}
		this.cluster.putMetadata(withdrawn).whenComplete((done, failure) -> {
			if (failure != null) {
				Loggers.MEMBERSHIP.warn(
						"Could not withdraw the ports of {}. Other members may call it until it has left",
						state.self().address(), failure);
			}
		});
		if (!this.delay.isZero()) {
			Loggers.MEMBERSHIP.info(
					"{}: {}. It continues to serve requests for {} ms, so that load balancers can switch "
							+ "to other members (clusterboot.shutdown-delay)",
					activity, state.self().address(), this.delay.toMillis());
			this.sleep.accept(this.delay);
		}
	}

	private static Map<String, String> clearedPorts(Member self) {
		Map<String, String> withdrawn = new TreeMap<>();
		for (String port : PORT_KEYS) {
			if (!self.metadata().getOrDefault(port, "").isEmpty()) {
				withdrawn.put(port, "");
			}
		}
		return withdrawn;
	}

	private static boolean hasOtherMember(ClusterState state) {
		return state.members()
			.stream()
			.anyMatch((member) -> SERVING_STATUSES.contains(member.status()) && member.reachable()
					&& !member.id().equals(state.self()));
	}

	private static void sleep(Duration time) {
		try {
			Thread.sleep(time.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
