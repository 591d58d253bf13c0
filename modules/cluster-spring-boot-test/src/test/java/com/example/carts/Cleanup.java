package com.example.carts;

import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.spring.OnOneMember;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * A job that counts its runs on this member.
 */
@Component
class Cleanup {

	private final AtomicInteger runs = new AtomicInteger();

	@Scheduled(fixedDelay = 200)
	@OnOneMember("cleanup")
	void run() {
		this.runs.incrementAndGet();
	}

	int runs() {
		return this.runs.get();
	}

}
