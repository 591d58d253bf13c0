package com.example.banking;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import javax.sql.DataSource;

import com.example.banking.RateImport.RateFeed;
import io.clusterboot.Cluster;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobProblem;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the opening examples of the pages about jobs, locks and the watchdog. */
@Tag("slow")
class BankingTests {

	private static final DataSource database = new DriverManagerDataSource("jdbc:h2:mem:banking;DB_CLOSE_DELAY=-1");

	private static final JdbcTemplate jdbc = new JdbcTemplate(database);

	private static ConfigurableApplicationContext first;

	private static ConfigurableApplicationContext second;

	@BeforeAll
	static void startReplicas() throws InterruptedException {
		jdbc.execute("CREATE TABLE account AS SELECT 17 AS id, 100 AS balance, CAST(0 AS BIGINT) AS token");
		jdbc.execute("CREATE TABLE statement (due VARCHAR(40), total BIGINT)");
		first = start("--clusterboot.port=0");
		second = start("--clusterboot.port=0",
				"--clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address());
		second.getBean(ClusterLocks.class).acquire("joined", Patience.LIMIT).close();
	}

	@AfterAll
	static void stopReplicas() {
		second.close();
		first.close();
		jdbc.execute("SHUTDOWN");
	}

	@Test
	void twoReplicasWriteOneStatementForEachDueTime() {
		int before = dueTimes().size();
		await().atMost(Patience.LIMIT).until(() -> dueTimes().size() >= before + 3);
		assertThat(dueTimes()).doesNotHaveDuplicates();
	}

	@Test
	void onlyOneOfTwoWithdrawalsGetsTheMoney() throws Exception {
		List<Callable<Boolean>> withdrawals = List.of(() -> first.getBean(Accounts.class).withdraw(17, 80),
				() -> second.getBean(Accounts.class).withdraw(17, 80));
		ExecutorService threads = Executors.newFixedThreadPool(2);
		List<Future<Boolean>> results = threads.invokeAll(withdrawals);
		threads.shutdown();
		assertThat(List.of(results.get(0).get(), results.get(1).get())).containsExactlyInAnyOrder(true, false);
		assertThat(jdbc.queryForObject("SELECT balance FROM account", Long.class)).isEqualTo(20);
	}

	@Test
	void anImportThatHangsIsInterruptedAndFails() {
		await().atMost(Patience.LIMIT)
			.untilAsserted(() -> assertThat(first.getBean(ClusterJobs.class).jobs())
				.anyMatch((job) -> job.name().equals("rates") && JobProblem.FAILED.affects(job)));
	}

	private static List<String> dueTimes() {
		return jdbc.queryForList("SELECT due FROM statement", String.class);
	}

	private static ConfigurableApplicationContext start(String... arguments) {
		return new SpringApplicationBuilder(Bank.class).web(WebApplicationType.NONE)
			.properties("statements.cron=* * * * * *", "clusterboot.watchdog.max-run-time=1s",
					"spring.task.scheduling.pool.size=2")
			.run(arguments);
	}

	@EnableScheduling
	@EnableTransactionManagement
	@Import({ Statements.class, Accounts.class, RateImport.class })
	@ImportAutoConfiguration({ SslAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
			ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
			ClusterOwnershipAutoConfiguration.class, ClusterLocksAutoConfiguration.class })
	static class Bank {

		@Bean
		JdbcTemplate jdbcTemplate() {
			return jdbc;
		}

		@Bean
		JdbcTransactionManager transactionManager() {
			return new JdbcTransactionManager(database);
		}

		@Bean
		RateFeed hangingFeed() {
			return () -> new CountDownLatch(1).await();
		}

	}

}
