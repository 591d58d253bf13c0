package org.springframework.samples.clinic;

import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * A configuration that imports a package-private service.
 */
@Configuration(proxyBeanMethods = false)
@ImportClusterServices
public class Reception {

	@Bean
	Hours localHours() {
		return () -> 9;
	}

	@Bean
	Door door(Hours hours) {
		return new Door(hours);
	}

	@ClusterExchange(strategy = RoutingStrategy.RANDOM)
	interface Hours {

		int opening();

		default boolean isOpen(int hour) {
			return hour >= opening();
		}

	}

	/**
	 * Calls the service.
	 */
	public static final class Door {

		private final Hours hours;

		private Door(Hours hours) {
			this.hours = hours;
		}

		public boolean isOpen(int hour) {
			return this.hours.isOpen(hour);
		}

		public Object service() {
			return this.hours;
		}

	}

}
