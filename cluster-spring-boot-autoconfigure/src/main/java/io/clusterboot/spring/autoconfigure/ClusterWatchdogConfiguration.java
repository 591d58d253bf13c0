package io.clusterboot.spring.autoconfigure;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.membership.LivenessReporter;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * Configuration for the watchdog, which reports slow work and fails the liveness probe
 * for stuck work. Entities use this configuration even without a cluster. In a cluster,
 * it configures the member's watchdog.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ClusterWatchdogProperties.class)
public final class ClusterWatchdogConfiguration {

	@Bean
	@Lazy(false)
	Watchdog clusterWatchdog(ClusterWatchdogProperties properties, ConfigurableApplicationContext context) {
		// the node of a parent context has the settings of that context
		Watchdog watchdog = context.getBeansOfType(ClusterHolder.class)
			.values()
			.stream()
			.findFirst()
			.map((node) -> NodeServices.of(node.cluster()).watchdog())
			.orElseGet(Watchdog::new);
		configure(watchdog, properties, context);
		return watchdog;
	}

	static void configure(Watchdog watchdog, ClusterWatchdogProperties properties,
			ConfigurableApplicationContext context) {
		watchdog.configure(
				new WatchdogSettings(properties.warnAfter(), properties.maxRunTime(), properties.maxHoldTime(),
						properties.maxCallTime(), properties.gracePeriod()),
				new LivenessReporter(context, watchdog.listenerCalls()));
	}

}
