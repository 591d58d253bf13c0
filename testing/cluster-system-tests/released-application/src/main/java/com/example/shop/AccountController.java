package com.example.shop;

import java.io.IOException;

import io.clusterboot.spring.ClusterEntities;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AccountController {

	private final ClusterEntities entities;

	AccountController(ClusterEntities entities) {
		this.entities = entities;
	}

	@PostMapping("/accounts/{id}/{number}")
	Account.Receipt deposit(@PathVariable String id, @PathVariable long number) throws IOException {
		return this.entities.get(Account.class, id).deposit(number);
	}

}
