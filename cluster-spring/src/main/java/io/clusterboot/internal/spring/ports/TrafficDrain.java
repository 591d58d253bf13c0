package io.clusterboot.internal.spring.ports;

import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;

/**
 * Turns traffic away from an application that is drained. At a shutdown, Spring Boot and
 * {@link ShutdownDelay} do the same when the context closes.
 */
public final class TrafficDrain {

	private final ApplicationContext context;

	private final @Nullable ShutdownDelay delay;

	public TrafficDrain(ShutdownSequence shutdown, ApplicationContext context, @Nullable ShutdownDelay delay) {
		this.context = context;
		this.delay = delay;
		shutdown.node().onShutdown(ShutdownStage.TRAFFIC, this::run);
	}

	private CompletableFuture<Void> run() {
		AvailabilityChangeEvent.publish(this.context, ReadinessState.REFUSING_TRAFFIC);
		if (this.delay != null) {
			this.delay.await("Draining");
		}
		return CompletableFuture.completedFuture(null);
	}

}
