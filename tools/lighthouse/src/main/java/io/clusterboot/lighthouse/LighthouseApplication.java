package io.clusterboot.lighthouse;

import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * An application that is only a seed node: new nodes join the cluster through its fixed
 * address. The lighthouse starts a web server only if {@code server.port} is set.
 */
@SpringBootApplication
@EnableScheduling
public class LighthouseApplication {

	public static void main(String[] args) {
		SpringApplication.run(LighthouseApplication.class, args);
	}

	/** A lighthouse runs no code that could publish an event or an eviction. */
	@Bean
	@Lazy(false)
	InitializingBean unusedTopics(Cluster cluster) {
		return () -> DefaultClusterTopics.declareUnused(cluster);
	}

}
