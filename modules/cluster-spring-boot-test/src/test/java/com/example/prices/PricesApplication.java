package com.example.prices;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/**
 * An application with cluster events, a cache and STOMP.
 */
@SpringBootApplication
@EnableCaching
@EnableWebSocketMessageBroker
class PricesApplication implements WebSocketMessageBrokerConfigurer {

	static final String CACHES = "clusterboot.cache.names=prices";

	static final String DESTINATIONS = "clusterboot.websocket.destinations=/topic/**";

	@Bean
	CacheManager cacheManager() {
		return new ConcurrentMapCacheManager("prices");
	}

	@Override
	public void registerStompEndpoints(StompEndpointRegistry registry) {
		registry.addEndpoint("/stomp");
	}

}
