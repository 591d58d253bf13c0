package com.example.orders;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.OnOneMember;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** The job, the lock and the cache of the page "Is it for me?". */
@Service
public class Orders {

	private final ClusterLocks locks;

	private final Store store;

	public Orders(ClusterLocks locks, Store store) {
		this.locks = locks;
		this.store = store;
	}

	@Scheduled(cron = "*/5 * * * * *")
	@OnOneMember("reminders") // a job: one member runs it, and another takes over
	public void sendReminders() {
		this.store.sendReminders();
	}

	// A lock: one holder in the cluster
	public void pay(String order) throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("order-" + order, Duration.ofSeconds(5))) {
			this.store.pay(order, lock.token());
		}
	}

	@Cacheable("prices") // a cache: each member has its own
	public int price(String item) {
		return this.store.price(item);
	}

	@CacheEvict(cacheNames = "prices", key = "#item") // all members evict the item
	public void setPrice(String item, int price) {
		this.store.setPrice(item, price);
	}

	/** The data that all members share. */
	public interface Store {

		void sendReminders();

		void pay(String order, long token);

		void setPrice(String item, int price);

		int price(String item);

	}

}
