package io.clusterboot.benchmarks.gateway;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * Spring Cloud Gateway with one route, which leads to the service {@code orders}.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public final class GatewayApplication {

	GatewayApplication() {
	}

	public static void main(String[] args) {
		new SpringApplicationBuilder(GatewayApplication.class).profiles("gateway").run(args);
	}

}
