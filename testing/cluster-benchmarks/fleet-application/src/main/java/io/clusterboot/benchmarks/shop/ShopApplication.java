package io.clusterboot.benchmarks.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * A replica with three jobs, locks, a listed cache and an entity type.
 */
@SpringBootApplication
@EnableCaching
@EnableScheduling
public class ShopApplication {

	/**
	 * Starts the replica.
	 * @param args the arguments of Spring Boot
	 */
	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

}
