package com.example.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;

import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** A singleton that appends the time in which it has run to the journal. */
@Component
@OnOneMember("auction")
class Auctioneer implements Auction, SmartLifecycle {

	private final Work work;

	private volatile @Nullable Instant started;

	Auctioneer(Work work) {
		this.work = work;
	}

	@Override
	public String api() {
		return Work.API;
	}

	@Override
	public void start() {
		this.started = Instant.now();
	}

	@Override
	public void stop() {
		Instant start = this.started;
		this.started = null;
		if (start != null) {
			try {
				this.work.append("AUCTION", start, 0);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	@Override
	public boolean isRunning() {
		return this.started != null;
	}

}
