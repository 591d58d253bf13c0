package io.clusterboot.spring.autoconfigure.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.example.contract.Members;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.feature.Suspension;
import io.clusterboot.internal.feature.SuspensionStore;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.h2.tools.Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a pause and the minimum time of ShedLock outlast the members.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StoredSuspensionsTests {

	@AutoClose("stop")
	private static Server server;

	@RegisterExtension
	final Members members = new Members();

	private final AtomicInteger runs = new AtomicInteger();

	private final String url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + UUID.randomUUID()
			+ ";DB_CLOSE_DELAY=-1";

	@BeforeAll
	static void startServer() throws SQLException {
		server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
	}

	@Test
	@Tag("long")
	void bothOutlastAStopOfAllMembersAndSoDoesTheEndOfAPause() throws Exception {
		ConfigurableApplicationContext first = startWithDatabase();
		assertThat(lock(first, "report")).hasValueSatisfying(SimpleLock::unlock);
		assertThat(execute(first, JobCommand.PAUSE)).succeedsWithin(Patience.LIMIT);
		assertThat(first.getBean(ClusterJobs.class).pauseDuration("payouts")).contains("stored");
		first.close();
		this.runs.set(0);

		ConfigurableApplicationContext second = startWithDatabase();
		assertThat(lock(second, "report")).isEmpty();
		awaitSkip(second);
		assertThat(execute(second, JobCommand.RESUME)).succeedsWithin(Patience.LIMIT);
		second.close();
		this.runs.set(0);

		startWithDatabase();
		Members.await(() -> this.runs.get() > 0);
	}

	@Test
	void workThatMayBeSuspendedWaitsForTheStoreOnlyAfterAStopOfAllMembers(CapturedOutput output) throws Exception {
		FailingStore store = new FailingStore();
		ConfigurableApplicationContext first = start(store);
		assertThat(execute(first, JobCommand.PAUSE)).succeedsWithin(Patience.LIMIT);
		store.away = true;
		assertThat(lock(first, "report")).hasValueSatisfying(SimpleLock::unlock);
		first.close();
		this.runs.set(0);

		ConfigurableApplicationContext second = start(store);
		assertThat(lock(second, "other")).isEmpty();
		Members.await(() -> output.getAll().contains("The jobs of 'payouts' wait"));
		store.away = false;
		awaitSkip(second);
		assertThat(lock(second, "other")).hasValueSatisfying(SimpleLock::unlock);
	}

	@Test
	void withoutAWitnessAMinimumTimeOutlastsItsMember() throws Exception {
		ConfigurableApplicationContext first = this.members.start(WithShedLock.class);
		assertThat(lock(first, "report")).hasValueSatisfying(SimpleLock::unlock);
		ConfigurableApplicationContext second = this.members.start(WithShedLock.class);
		first.close();
		second.getBean(ClusterLocks.class).acquire("shedlock:report", Patience.LIMIT).close();
		assertThat(lock(second, "report")).isEmpty();
		assertThat(lock(second, "other")).hasValueSatisfying(SimpleLock::unlock);
	}

	private void awaitSkip(ConfigurableApplicationContext member) {
		Members.await(() -> job(member).filter((job) -> job.paused() && !job.runs().isEmpty()).isPresent());
		assertThat(this.runs).hasValue(0);
	}

	private static Optional<JobStatus> job(ConfigurableApplicationContext member) {
		return member.getBean(ClusterJobs.class).job("payouts");
	}

	private static CompletableFuture<Void> execute(ConfigurableApplicationContext member, JobCommand command) {
		Members.await(() -> job(member).filter((job) -> !job.runs().isEmpty()).isPresent());
		return member.getBean(ClusterJobs.class).execute(command, "payouts");
	}

	private static Optional<SimpleLock> lock(ConfigurableApplicationContext member, String name)
			throws InterruptedException {
		member.getBean(ClusterLocks.class).acquire("first", Patience.LIMIT).close();
		return member.getBean(LockProvider.class)
			.lock(new LockConfiguration(Instant.now(), name, Duration.ofHours(23), Duration.ofHours(23)));
	}

	private ConfigurableApplicationContext startWithDatabase() {
		return this.members.start((context) -> {
			context.registerBean(DataSource.class, () -> new DriverManagerDataSource(this.url, "sa", ""));
			context.registerBean(Payouts.class, () -> new Payouts(this.runs));
			context.register(WithShedLock.class, WithDatabase.class);
		}, "clusterboot.quorum.mode=witness", "clusterboot.contact-points.enabled=true",
				"clusterboot.contact-points.jdbc=true", "clusterboot.formation-timeout=100ms");
	}

	/** The member leads without the store, as it does with the votes of seed nodes. */
	private ConfigurableApplicationContext start(SuspensionStore store) {
		return this.members.start((context) -> {
			context.registerBean(SmartInitializingSingleton.class,
					() -> () -> context.getBean(OwnershipServices.class).suspensions().useStore(store));
			context.registerBean(Payouts.class, () -> new Payouts(this.runs));
			context.register(WithShedLock.class);
		});
	}

	static final class FailingStore implements SuspensionStore {

		private final List<Suspension> written = new CopyOnWriteArrayList<>();

		private volatile boolean away;

		@Override
		public List<Suspension> read(long now) {
			Assert.state(!this.away, "the store is away");
			return List.copyOf(this.written);
		}

		@Override
		public void write(List<Suspension> suspensions, long now) {
			Assert.state(!this.away, "the store is away");
			this.written.addAll(suspensions);
		}

	}

	record Payouts(AtomicInteger runs) {

		@Scheduled(fixedDelay = 100)
		@OnOneMember("payouts")
		void pay() {
			this.runs.incrementAndGet();
		}

	}

	@EnableScheduling
	@ImportAutoConfiguration(ClusterShedLockAutoConfiguration.class)
	static class WithShedLock {

	}

	@ImportAutoConfiguration({ ContactPointAutoConfiguration.class, JdbcLeaseStoreAutoConfiguration.class,
			SuspensionStoreAutoConfiguration.class })
	static class WithDatabase {

	}

}
