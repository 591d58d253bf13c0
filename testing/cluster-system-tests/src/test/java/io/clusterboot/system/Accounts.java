package io.clusterboot.system;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import javax.sql.DataSource;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/**
 * The part of a {@link Replica} that keeps the accounts of a {@link Bank} as entities.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(Accounts.JOURNAL)
@EnableTransactionManagement
@Import({ Accounts.StoredAccount.class, Teller.class })
class Accounts {

	/** The property with the file of the {@link DepositJournal}. */
	static final String JOURNAL = "accounts.journal";

	/** The property with the number of accounts. */
	static final String COUNT = "accounts.count";

	@Bean
	DepositJournal.Recorder depositRecorder(Environment environment) throws IOException {
		return new DepositJournal.Recorder(environment.getRequiredProperty(JOURNAL));
	}

	@Bean
	JdbcTransactionManager transactionManager(DataSource dataSource) {
		return new JdbcTransactionManager(dataSource);
	}

	interface Account {

		/** Returns the process that has stored the deposit. */
		long deposit(String deposit, int amount, long delayMillis);

		/** Makes a deposit, and rolls it back without an exception. */
		long depositAndRollBack(String deposit, int amount);

		/** Returns the process that would store a deposit, without using the database. */
		long dryRun();

		long balance();

	}

	/**
	 * Reads its balance once and then overwrites it, so a second instance or a concurrent
	 * call would lose a deposit. It never idles, so each passivation is a hand-over.
	 */
	@ClusterEntity(value = Account.class, idleTimeout = "24h")
	static class StoredAccount implements Account, EntityLifecycle {

		private final JdbcTemplate jdbc;

		private final DepositJournal.Recorder recorder;

		private int id;

		private long token;

		private long balance;

		StoredAccount(JdbcTemplate jdbc, DepositJournal.Recorder recorder) {
			this.jdbc = jdbc;
			this.recorder = recorder;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = Integer.parseInt(context.id());
			this.token = context.token();
			this.balance = this.jdbc
				.queryForList("UPDATE account SET token = ? WHERE id = ? AND token <= ? RETURNING balance", Long.class,
						this.token, this.id, this.token)
				.stream()
				.findFirst()
				.orElseThrow(this::fenced);
		}

		@Override
		@Transactional
		public long deposit(String deposit, int amount, long delayMillis) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMillis));
			this.balance += amount;
			// This comes first, so that only the rollback removes a fenced deposit.
			this.jdbc.update("INSERT INTO deposit VALUES (?, ?, ?)", deposit, this.id, amount);
			if (this.jdbc.update("UPDATE account SET balance = ? WHERE id = ? AND token = ?", this.balance, this.id,
					this.token) == 0) {
				throw fenced();
			}
			return ProcessHandle.current().pid();
		}

		@Override
		@Transactional
		public long depositAndRollBack(String deposit, int amount) {
			TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
			return deposit(deposit, amount, 0);
		}

		@Override
		public long dryRun() {
			return ProcessHandle.current().pid();
		}

		@Override
		public long balance() {
			return this.balance;
		}

		@Override
		public void passivate() {
			this.recorder.onPassivated();
		}

		private IllegalStateException fenced() {
			this.recorder.onFenced();
			return new IllegalStateException("Account " + this.id + " has a higher token than " + this.token);
		}

	}

}
