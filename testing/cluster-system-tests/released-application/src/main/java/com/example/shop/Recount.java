package com.example.shop;

import java.io.IOException;
import java.time.Instant;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A job that runs half of the time, and that a request calls directly. */
@RestController
@ConditionalOnProperty("shop.period")
class Recount {

	private static final long RUN_MS = 300;

	private final Work work;

	Recount(Work work) {
		this.work = work;
	}

	@PostMapping("/recount")
	@Scheduled(fixedDelay = RUN_MS)
	@OnOneMember("recount")
	void run() throws IOException, InterruptedException {
		Instant start = Instant.now();
		if (JobRun.find().isPresent()) {
			Thread.sleep(RUN_MS);
		}
		this.work.append("RECOUNT", start, 0);
	}

}
