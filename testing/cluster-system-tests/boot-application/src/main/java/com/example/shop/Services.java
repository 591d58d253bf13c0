package com.example.shop;

import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class Services {

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "pricing")
	Taxes taxes() {
		return (cents) -> cents / 5;
	}

	@ClusterExchange(role = "pricing")
	interface Taxes {

		int on(int cents);

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "checkout")
	@ImportClusterServices(Taxes.class)
	static class Client implements Feature {

		@Override
		public String use(BeanFactory beans) {
			return "tax: " + beans.getBean(Taxes.class).on(100);
		}

	}

}
