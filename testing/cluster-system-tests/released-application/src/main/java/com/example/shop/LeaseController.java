package com.example.shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStore;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Gives access to two stores: "table" is the database {@code shop.witness-url}, and
 * "lease" is the store that Cluster Boot has configured as the witness.
 */
@RestController
@ConditionalOnProperty("shop.witness-url")
@RequestMapping("/stores/{store}")
class LeaseController {

	private final Map<String, DeputyLeaseStore> stores;

	LeaseController(DeputyLeaseStore configured, @Value("${shop.witness-url}") String url) {
		this.stores = Map.of("table", new JdbcLeaseStore(new DriverManagerDataSource(url, "postgres", "")), "lease",
				configured);
	}

	@PutMapping("/{name}")
	Grant acquire(@PathVariable String store, @PathVariable String name, @RequestParam String owner,
			@RequestParam long seconds) {
		return new Grant(this.stores.get(store).acquire(name, id(owner), Duration.ofSeconds(seconds)));
	}

	@DeleteMapping("/{name}")
	void release(@PathVariable String store, @PathVariable String name, @RequestParam long token) {
		this.stores.get(store).release(name, token);
	}

	@GetMapping("/{name}/entry")
	DeputyLeaseStore.Reading read(@PathVariable String store, @PathVariable String name) {
		return this.stores.get(store).read(name).orElseThrow();
	}

	@PutMapping("/{name}/entry")
	Grant take(@PathVariable String store, @PathVariable String name, @RequestParam String owner,
			@RequestParam long version, @RequestParam(required = false) @Nullable String revision) {
		List<String> deputies = List.of(id("north").toString(), id("south").toString());
		return new Grant(this.stores.get(store)
			.take(name, revision, new DeputyLeaseStore.Entry(id(owner), version, deputies, Duration.ofMinutes(10),
					Duration.ofHours(1), 1000 * version)));
	}

	@DeleteMapping("/{name}/entry")
	void releaseWithFreeKeys(@PathVariable String store, @PathVariable String name, @RequestParam String owner,
			@RequestParam long token) {
		this.stores.get(store).release(name, id(owner), token, true);
	}

	private static NodeId id(String host) {
		return new NodeId(new NodeAddress(host, 7946), 1);
	}

	record Grant(OptionalLong token) {
	}

}
