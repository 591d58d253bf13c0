package io.clusterboot.spring.autoconfigure.entities;

import java.sql.Connection;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import com.example.contract.entities.EntityApplications.Counter;
import com.example.contract.entities.EntityApplications.Counting;
import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.ClusterEntities;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

import static com.example.contract.entities.EntityApplications.local;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Tests for callers that hold the only connection of a pool. */
class HeldConnectionTests {

	private static final String HINT = "a connection of the pool or a row lock that its callers hold";

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void timeoutOfThePoolNamesTheCause(boolean active) {
		application(250).run((context) -> {
			Counter counter = context.getBean(ClusterEntities.class).get(Counter.class, "a");
			if (active) {
				counter.add(1);
			}
			assertThatExceptionOfType(HandlerFailedException.class)
				.isThrownBy(() -> context.getBean(TransactionTemplate.class).execute((status) -> counter.add(1)))
				.withMessageContainingAll("CannotCreateTransactionException", HINT);
		});
	}

	@Test
	@Tag("slow")
	void timeoutOfTheCallNamesTheCause() {
		application(30_000).withPropertyValues("clusterboot.entities.timeout=4s").run((context) -> {
			Counter active = context.getBean(ClusterEntities.class).get(Counter.class, "a");
			await().ignoreExceptions().until(() -> active.add(1) > 0);
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				CompletableFuture<Integer> activation = context.getBean(ClusterEntities.class)
					.get(Counter.class, "b")
					.read();
				assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> active.add(1))
					.withMessageContaining(HINT)
					.matches(UndeliveredException::mayBeHandled);
				assertThatException().isThrownBy(activation::join)
					.withCauseInstanceOf(UndeliveredException.class)
					.withMessageContaining(HINT);
			});
		});
	}

	@Test
	void callerWithoutATransactionIsNotBlamed() {
		application(250).run((context) -> {
			Connection taken = context.getBean(HikariDataSource.class).getConnection();
			try (taken) {
				assertThatExceptionOfType(HandlerFailedException.class)
					.isThrownBy(() -> context.getBean(ClusterEntities.class).get(Counter.class, "a").add(1))
					.withMessageNotContaining(HINT);
			}
		});
	}

	private static ApplicationContextRunner application(long poolTimeoutMs) {
		return local(Counting.class, Transactions.class).withBean(HikariDataSource.class, () -> {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
			pool.setMaximumPoolSize(1);
			pool.setConnectionTimeout(poolTimeoutMs);
			return pool;
		});
	}

	@EnableTransactionManagement
	static class Transactions {

		@Bean
		DataSourceTransactionManager transactionManager(HikariDataSource pool) {
			return new DataSourceTransactionManager(pool);
		}

		@Bean
		TransactionTemplate transactionTemplate(DataSourceTransactionManager manager) {
			return new TransactionTemplate(manager);
		}

	}

}
