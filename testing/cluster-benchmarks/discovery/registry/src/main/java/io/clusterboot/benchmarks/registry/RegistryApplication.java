package io.clusterboot.benchmarks.registry;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

/**
 * The server of Eureka.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableEurekaServer
public final class RegistryApplication {

	RegistryApplication() {
	}

	public static void main(String[] args) {
		new SpringApplicationBuilder(RegistryApplication.class).profiles("registry").run(args);
	}

}
