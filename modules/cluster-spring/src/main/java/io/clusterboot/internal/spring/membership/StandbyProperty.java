package io.clusterboot.internal.spring.membership;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.clusterboot.Member;
import io.clusterboot.internal.runtime.ClusterRuntime;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Applies {@code clusterboot.standby} before the node joins, and when a refresh of Spring
 * Cloud changes its value. A refresh of other properties does not undo a command.
 */
public final class StandbyProperty implements SmartApplicationListener {

	private final ClusterRuntime cluster;

	private final Supplier<Boolean> property;

	private boolean applied;

	public StandbyProperty(ClusterRuntime cluster, Supplier<Boolean> property) {
		this.cluster = cluster;
		this.property = property;
		this.applied = property.get();
		cluster.putInitialMetadata(this.applied ? Map.of(Member.STANDBY_KEY, "true") : Map.of());
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type.getName().equals("org.springframework.cloud.context.environment.EnvironmentChangeEvent");
	}

	/** Fails the refresh if the membership of the node has ended. */
	@Override
	public synchronized void onApplicationEvent(ApplicationEvent event) {
		boolean wanted = this.property.get();
		if (wanted != this.applied) {
			this.cluster.putMetadata(Map.of(Member.STANDBY_KEY, String.valueOf(wanted)))
				.orTimeout(5, TimeUnit.SECONDS)
				.join();
			this.applied = wanted;
		}
	}

}
