package com.example.shop;

import org.junit.jupiter.api.Test;

import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the profiles for a laptop and for the two properties of the README.
 */
class ShopConfigurationTests {

	private final MockEnvironment environment = new MockEnvironment().withProperty("spring.config.location",
			"classpath:/com/example/shop/application.yml");

	@Test
	void aLaptopNeedsNoDatabaseAndNoSecret() {
		ConfigDataEnvironmentPostProcessor.applyTo(this.environment);
		assertThat(seedNodes()).hasSize(3);
		assertThat(this.environment.containsProperty("clusterboot.contact-points.jdbc")).isFalse();
		assertThat(this.environment.containsProperty("clusterboot.security.secret")).isFalse();
	}

	/** Seed nodes would vote instead of the database, and each machine is localhost. */
	@Test
	void productionHasTheTwoPropertiesAndNoSeedNodes() {
		this.environment.withProperty("spring.profiles.active", "production").withProperty("CLUSTER_SECRET", "s3cret");
		ConfigDataEnvironmentPostProcessor.applyTo(this.environment);
		assertThat(seedNodes()).isEmpty();
		assertThat(this.environment.getProperty("clusterboot.contact-points.jdbc")).isEqualTo("true");
		assertThat(this.environment.getProperty("clusterboot.security.secret")).isEqualTo("s3cret");
	}

	private String[] seedNodes() {
		return Binder.get(this.environment).bind("clusterboot.seed-nodes", String[].class).orElse(new String[0]);
	}

}
