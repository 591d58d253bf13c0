package io.clusterboot.benchmarks.workers;

import java.util.stream.IntStream;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Entities that do nothing. Each reading of their list creates all ids anew, as a query
 * does.
 */
@Configuration(proxyBeanMethods = false)
class Devices {

	@Bean
	EntityIds deviceIds(@Value("${devices}") int count) {
		return () -> IntStream.range(0, count).mapToObj((number) -> "device-" + number).toList();
	}

	@ClusterEntity(ids = "deviceIds")
	static class Device implements EntityLifecycle, DisposableBean {

		@Override
		public void activate(EntityContext context) {
			Replica.instances.incrementAndGet();
		}

		@Override
		public void destroy() {
			Replica.instances.decrementAndGet();
		}

	}

}
