package com.example.demo;

import io.clusterboot.Cluster;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterRouter;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ParcelController {

	private final Cluster cluster;

	private final ClusterRouter packing;

	ParcelController(Cluster cluster, ClusterRouter packing) {
		this.cluster = cluster;
		this.packing = packing;
	}

	// Runs on the member that gets the request
	@PostMapping("/parcels/{item}")
	String order(@PathVariable String item) {
		return this.packing.askAndWait(item, String.class) + "\n";
	}

	// Runs on the worker that the router chooses
	@ClusterListener("packing")
	String pack(String item) {
		return item + " was packed by " + this.cluster.self().address();
	}

}
