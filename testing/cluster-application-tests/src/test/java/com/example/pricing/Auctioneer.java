package com.example.pricing;

import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.spring.OnOneMember;

import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

@Component
@OnOneMember("auction")
class Auctioneer implements Auction, SmartLifecycle {

	private volatile AtomicInteger highest;

	@Override
	public int bid(int amount) {
		return this.highest.accumulateAndGet(amount, Math::max);
	}

	@Override
	public void start() {
		this.highest = new AtomicInteger(); // load the state here
	}

	@Override
	public void stop() {
		this.highest = null;
	}

	@Override
	public boolean isRunning() {
		return this.highest != null;
	}

}
