package com.example.pricing;

import io.clusterboot.routing.WorkerPool;
import io.clusterboot.spring.ClusterRouterFactory;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class LabelConfiguration {

	@Bean
	WorkerPool labelWorkers(ClusterRouterFactory routers) {
		return routers.createPool("labels",
				(number) -> (message) -> "Worker " + number + " printed " + message.payload(), String.class);
	}

}
