package io.clusterboot.lighthouse;

import io.clusterboot.Cluster;
import io.clusterboot.settings.ClusterSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Logs the address and the main settings of the lighthouse at startup.
 */
@Component
class StartupLogger {

	private static final Logger logger = LoggerFactory.getLogger(StartupLogger.class);

	private final Cluster cluster;

	private final ClusterSettings settings;

	private final Environment environment;

	StartupLogger(Cluster cluster, ClusterSettings settings, Environment environment) {
		this.cluster = cluster;
		this.settings = settings;
		this.environment = environment;
	}

	@EventListener(ApplicationReadyEvent.class)
	void logStartup() {
		logger.info("Lighthouse {} of cluster '{}' is listening on {}; seed nodes {}; web server {}",
				this.cluster.self().address(), this.settings.name(), this.settings.bindHost(),
				this.settings.seedNodes(), this.environment.getProperty("local.server.port", "off"));
	}

}
