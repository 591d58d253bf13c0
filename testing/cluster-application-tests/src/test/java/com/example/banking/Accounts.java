package com.example.banking;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The opening example of the page about locks. */
@Service
class Accounts {

	private final ClusterLocks locks;

	private final JdbcTemplate jdbc;

	Accounts(ClusterLocks locks, JdbcTemplate jdbc) {
		this.locks = locks;
		this.jdbc = jdbc;
	}

	@Transactional
	public boolean withdraw(int id, long amount) throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("account-" + id, Duration.ofSeconds(5))) {
			this.jdbc.update("UPDATE account SET token = ? WHERE id = ? AND token < ?", lock.token(), id, lock.token());
			long balance = this.jdbc.queryForObject("SELECT balance FROM account WHERE id = ?", Long.class, id);
			if (balance < amount) {
				return false;
			}
			return this.jdbc.update("UPDATE account SET balance = ? WHERE id = ? AND token <= ?", balance - amount, id,
					lock.token()) == 1;
		}
	}

}
