package com.example.shop;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CartController {

	private final ClusterEntities entities;

	CartController(ClusterEntities entities) {
		this.entities = entities;
	}

	@PostMapping("/carts/{id}")
	int add(@PathVariable String id) {
		return this.entities.get(Cart.class, id).addItem();
	}

	interface Cart {

		int addItem();

	}

	@ClusterEntity(Cart.class)
	static class OpenCart implements Cart {

		private int items;

		@Override
		public int addItem() {
			return ++this.items;
		}

	}

}
