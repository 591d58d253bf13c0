package io.clusterboot.internal.spring.ownership;

import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.publishing.QuorumWarnings;
import io.clusterboot.internal.spring.feature.LockAdapter;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.ClusterEntities;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Logs the {@link QuorumWarnings} of an application once its beans exist, which show
 * whether it has jobs, locks or entities.
 */
public final class QuorumCheck implements Runnable {

	private final ClusterSettings settings;

	private final Singletons singletons;

	private final ConfigurableListableBeanFactory beans;

	public QuorumCheck(ClusterSettings settings, Singletons singletons, ConfigurableListableBeanFactory beans) {
		this.settings = settings;
		this.singletons = singletons;
		this.beans = beans;
	}

	@Override
	public void run() {
		this.singletons.afterTasks(this::log);
	}

	private void log() {
		boolean enabled = this.beans.getBeanProvider(EndpointCommands.class)
			.stream()
			.anyMatch(EndpointCommands::allowed);
		QuorumWarnings.log(Loggers.MEMBERSHIP, this.settings, usesKeys(),
				enabled ? "take-over is enabled, for a seed node that has certainly ended"
						: "take-over is not enabled: it needs the exposed endpoint 'cluster' and "
								+ "management.endpoint.cluster.access=unrestricted");
	}

	private boolean usesKeys() {
		return !this.singletons.isEmpty()
				|| Stream.of(ClusterLocks.class, Ownership.class, ClusterEntities.class)
					.flatMap((type) -> Stream.of(this.beans.getBeanNamesForType(type, false, false)))
					.anyMatch((name) -> this.beans.getDependentBeans(name).length > 0)
				|| this.beans.getBeanNamesForType(LockAdapter.class, false, false).length > 0;
	}

	/**
	 * A bean that exists if the endpoint is exposed, as the actuator is optional.
	 *
	 * @param allowed whether the endpoint accepts commands
	 */
	public record EndpointCommands(boolean allowed) {
	}

}
