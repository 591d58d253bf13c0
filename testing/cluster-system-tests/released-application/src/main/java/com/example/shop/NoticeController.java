package com.example.shop;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** Sends notices to all members, and lists those that this one has received. */
@RestController
class NoticeController {

	private final Set<String> received = ConcurrentHashMap.newKeySet();

	private final ClusterTemplate cluster;

	NoticeController(ClusterTemplate cluster) {
		this.cluster = cluster;
	}

	@PutMapping("/notices/{text}")
	void send(@PathVariable String text) {
		this.cluster.allMembers().send("notices", text).join();
	}

	@ClusterListener("notices")
	void onNotice(String text) {
		this.received.add(text);
	}

	@GetMapping("/notices")
	Set<String> received() {
		return this.received;
	}

}
