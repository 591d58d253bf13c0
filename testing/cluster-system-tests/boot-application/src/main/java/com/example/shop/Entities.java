package com.example.shop;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.stereotype.Component;

@Component
class Entities implements Feature {

	@Override
	public String use(BeanFactory beans) {
		ClusterEntities entities = beans.getBean(ClusterEntities.class);
		entities.get(Cart.class, "ann").add(2);
		return "items in the cart: " + entities.get(Cart.class, "ann").add(3);
	}

	interface Cart {

		int add(int items);

	}

	@ClusterEntity(value = Cart.class, role = "pricing")
	static class OpenCart implements Cart {

		private int items;

		@Override
		public int add(int items) {
			this.items += items;
			return this.items;
		}

	}

}
