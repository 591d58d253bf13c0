package com.example.shop;

import java.time.Duration;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.MessageChannels;
import org.springframework.integration.dsl.Pollers;

/** A poller and a subscriber of Spring Integration, which run on one member. */
@Configuration(proxyBeanMethods = false)
@EnableIntegration
class Roles {

	@Bean
	IntegrationFlow mail() {
		return IntegrationFlow
			.fromSupplier(Roles::poll,
					(source) -> source.poller(Pollers.fixedDelay(Duration.ofSeconds(1))).role("mail"))
			.channel(MessageChannels.publishSubscribe())
			.handle((message) -> System.out.println("the subscriber runs"), (consumer) -> consumer.role("mail"))
			.get();
	}

	private static String poll() {
		System.out.println("the poller runs");
		return "mail";
	}

}
