package com.example.banking;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import jakarta.persistence.EntityManager;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The example for JPA of the page about locks. */
@Service
class Deposits {

	private final ClusterLocks locks;

	private final EntityManager entityManager;

	Deposits(ClusterLocks locks, EntityManager entityManager) {
		this.locks = locks;
		this.entityManager = entityManager;
	}

	@Transactional
	public void deposit(int id, long amount) throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("account-" + id, Duration.ofSeconds(5))) {
			this.entityManager.flush(); // keeps what this transaction has changed
			Account account = this.entityManager.find(Account.class, id);
			this.entityManager.refresh(account); // the request may have loaded it before
			account.balance += amount;
		}
	}

}
