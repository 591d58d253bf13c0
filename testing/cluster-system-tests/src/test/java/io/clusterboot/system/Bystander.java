package io.clusterboot.system;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Another application in the cluster of a {@link Replica}. It has no job, lock, entity,
 * topic, event, cache or rate limit, and no role tells it apart.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Replica.WithoutSeedNodes.class, BlockedListener.class })
public class Bystander {

	static ClusterProcess create(ReplicaJar jar, String name) {
		// Unless an argument names the cluster, it has the name of the replicas.
		return jar.create(name, Bystander.class)
			.withJvm("-Dclusterboot.name=replica")
			.with("--spring.config.name=replica", "--spring.application.name=bystander",
					"--clusterboot.watchdog.warn-after=10s");
	}

	public static void main(String[] args) {
		SpringApplication.run(Bystander.class, args);
	}

}
