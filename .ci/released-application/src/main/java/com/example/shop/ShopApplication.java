package com.example.shop;

import java.util.List;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication
@EnableScheduling
@ImportClusterServices
public class ShopApplication {

	@Bean
	@ConditionalOnProperty("shop.contact-points")
	ContactPointProvider contactPoints(@Value("${shop.contact-points}") List<String> addresses) {
		return () -> addresses.stream().map(NodeAddress::parse).toList();
	}

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

}
