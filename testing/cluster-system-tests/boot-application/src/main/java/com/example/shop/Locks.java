package com.example.shop;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterListener;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

@Component
class Locks implements Feature {

	private final ObjectProvider<ClusterLocks> locks;

	Locks(ObjectProvider<ClusterLocks> locks) {
		this.locks = locks;
	}

	@ClusterListener("locks")
	boolean isFree(String name) throws InterruptedException {
		try (ClusterLock lock = this.locks.getObject().tryAcquire(name, Duration.ofMillis(200))) {
			return lock != null;
		}
	}

	@Override
	public String use(BeanFactory beans) throws Exception {
		boolean shared;
		try (ClusterLock lock = this.locks.getObject().acquire("till", Duration.ofMinutes(1))) {
			shared = Feature.askPricing(beans, "locks", lock.name(), Boolean.class);
		}
		Feature.await(() -> Feature.askPricing(beans, "locks", "till", Boolean.class));
		return "the lock is exclusive: " + !shared;
	}

}
