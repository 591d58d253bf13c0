package com.example.banking;

import io.clusterboot.spring.OnOneMember;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The opening example of the page about the watchdog. */
@Component
class RateImport {

	private final RateFeed feed;

	RateImport(RateFeed feed) {
		this.feed = feed;
	}

	@Scheduled(fixedDelayString = "5m")
	@OnOneMember("rates")
	void importRates() throws InterruptedException {
		this.feed.download();
	}

	interface RateFeed {

		void download() throws InterruptedException;

	}

}
