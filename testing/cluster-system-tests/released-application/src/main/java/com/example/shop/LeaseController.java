package com.example.shop;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Gives access to the store that Cluster Boot has configured as the witness. */
@RestController
class LeaseController {

	private final ObjectProvider<DeputyLeaseStore> store;

	LeaseController(ObjectProvider<DeputyLeaseStore> store) {
		this.store = store;
	}

	@PutMapping("/leases/{name}")
	Grant acquire(@PathVariable String name, @RequestParam String owner, @RequestParam long seconds) {
		return new Grant(this.store.getObject().acquire(name, id(owner), Duration.ofSeconds(seconds)));
	}

	@DeleteMapping("/leases/{name}")
	void release(@PathVariable String name, @RequestParam long token) {
		this.store.getObject().release(name, token);
	}

	@GetMapping("/leases/{name}/entry")
	DeputyLeaseStore.Reading read(@PathVariable String name) {
		return this.store.getObject().read(name).orElseThrow();
	}

	@PutMapping("/leases/{name}/entry")
	Grant take(@PathVariable String name, @RequestParam String owner, @RequestParam long version,
			@RequestParam(required = false) @Nullable String revision) {
		List<String> deputies = List.of(id("north").toString(), id("south").toString());
		return new Grant(this.store.getObject()
			.take(name, revision, new DeputyLeaseStore.Entry(id(owner), version, deputies, Duration.ofMinutes(10),
					Duration.ofHours(1), 1000 * version)));
	}

	@DeleteMapping("/leases/{name}/entry")
	void releaseWithFreeKeys(@PathVariable String name, @RequestParam String owner, @RequestParam long token) {
		this.store.getObject().release(name, id(owner), token, true);
	}

	private static NodeId id(String host) {
		return new NodeId(new NodeAddress(host, 7946), 1);
	}

	record Grant(OptionalLong token) {
	}

}
