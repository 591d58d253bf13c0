package com.example.shop;

import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "pricing")
	ApplicationRunner printAddress(Cluster cluster) {
		return (args) -> System.out.println("address: " + cluster.self().address());
	}

	@Bean
	@ConditionalOnProperty(name = "clusterboot.roles", havingValue = "checkout")
	ApplicationRunner useFeatures(Cluster cluster, List<Feature> features, BeanFactory beans) {
		return (args) -> {
			Feature.await(() -> isFormed(cluster.state()));
			for (Feature feature : features) {
				System.out.println(feature.use(beans));
			}
		};
	}

	private static boolean isFormed(ClusterState state) {
		return state.leader() != null && !state.upMembers("pricing").isEmpty()
				&& !state.upMembers("checkout").isEmpty();
	}

}
