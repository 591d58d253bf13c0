package com.example.shop;

import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.health.v1.HealthGrpc.HealthBlockingStub;
import io.grpc.protobuf.services.HealthStatusManager;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.client.GrpcChannelFactory;

@Configuration(proxyBeanMethods = false)
class GrpcConfiguration {

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "pricing")
	BindableService healthService() {
		return new HealthStatusManager().getHealthService();
	}

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "checkout")
	HealthBlockingStub pricing(GrpcChannelFactory channels) {
		return HealthGrpc.newBlockingStub(channels.createChannel("pricing"));
	}

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "checkout")
	ApplicationRunner callPricing(HealthBlockingStub pricing) {
		return (args) -> System.out
			.println("status: " + pricing.withWaitForReady().check(HealthCheckRequest.getDefaultInstance()).getStatus());
	}

}
