package io.clusterboot.internal.spring.discovery;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/**
 * Takes the instance of this node out of service, and back. It accepts the statuses that
 * scripts for Eureka and Consul send.
 */
public final class ClusterServiceRegistry implements ServiceRegistry<Registration> {

	private final ClusterServiceInstances instances;

	private final Registration own;

	private final ReadinessPublisher readiness;

	private final ApplicationEventPublisher publisher;

	private final AtomicBoolean registered = new AtomicBoolean();

	public ClusterServiceRegistry(ClusterServiceInstances instances, Registration own, ReadinessPublisher readiness,
			ApplicationEventPublisher publisher) {
		this.instances = instances;
		this.own = own;
		this.readiness = readiness;
		this.publisher = publisher;
	}

	/** The health indicators of Spring Cloud stay {@code UNKNOWN} until this event. */
	@EventListener(HeartbeatEvent.class)
	void onHeartbeat() {
		if (this.instances.listsThisNode() && this.registered.compareAndSet(false, true)) {
			this.publisher.publishEvent(new InstanceRegisteredEvent<>(this, this.own));
		}
	}

	@Override
	public void register(@Nullable Registration registration) {
		setStatus(registration, "UP");
	}

	@Override
	public void deregister(@Nullable Registration registration) {
		setStatus(registration, "OUT_OF_SERVICE");
	}

	@Override
	public void setStatus(@Nullable Registration registration, String status) {
		requireOwn(registration);
		boolean inService = meansInService(status)
			.orElseThrow(() -> new IllegalArgumentException("The status must be UP or OUT_OF_SERVICE"));
		this.readiness.setInService(inService);
		Loggers.MEMBERSHIP.info(inService ? "Back in discovery: {}. Discovery lists it while it is ready"
				: "Taken out of discovery: {}. Discovery does not list it until its status is set to UP, or it restarts",
				this.own.getInstanceId());
	}

	/** Returns whether a status puts an instance into service; empty if it is unknown. */
	public static Optional<Boolean> meansInService(String status) {
		return switch (status.strip().toUpperCase(Locale.ROOT)) {
			case "UP", "CANCEL_OVERRIDE" -> Optional.of(true);
			case "OUT_OF_SERVICE", "DOWN" -> Optional.of(false);
			default -> Optional.empty();
		};
	}

	@Override
	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" }) // as it is
																		// declared
	public <T> T getStatus(Registration registration) {
		requireOwn(registration);
		String status = this.readiness.isInService() ? "DOWN" : "OUT_OF_SERVICE";
		return (T) Map.of("status", this.readiness.isReady() ? "UP" : status);
	}

	private void requireOwn(@Nullable Registration registration) {
		if (registration == null || !Objects.equals(this.own.getInstanceId(), registration.getInstanceId())) {
			throw new IllegalArgumentException(
					"The cluster lists only its members, so pass the Registration bean of this application");
		}
	}

	@Override
	public void close() {
		// the node leaves on its own
	}

}
