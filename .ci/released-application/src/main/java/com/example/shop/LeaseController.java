package com.example.shop;

import java.time.Duration;
import java.util.OptionalLong;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Gives access to the store that Cluster Boot has configured as the witness. */
@RestController
class LeaseController {

	private final ObjectProvider<LeaseStore> store;

	LeaseController(ObjectProvider<LeaseStore> store) {
		this.store = store;
	}

	@PutMapping("/leases/{name}")
	Grant acquire(@PathVariable String name, @RequestParam String owner, @RequestParam long seconds) {
		NodeId id = new NodeId(new NodeAddress(owner, 7946), 1);
		return new Grant(this.store.getObject().acquire(name, id, Duration.ofSeconds(seconds)));
	}

	@DeleteMapping("/leases/{name}")
	void release(@PathVariable String name, @RequestParam long token) {
		this.store.getObject().release(name, token);
	}

	record Grant(OptionalLong token) {
	}

}
