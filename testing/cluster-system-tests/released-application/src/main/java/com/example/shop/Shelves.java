package com.example.shop;

import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Twelve entities that are always on. */
@Configuration(proxyBeanMethods = false)
class Shelves {

	@Bean
	EntityIds shelfIds() {
		return EntityIds.range(12);
	}

	@ClusterEntity(ids = "shelfIds")
	static class Shelf implements EntityLifecycle {

	}

}
