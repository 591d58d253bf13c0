package com.example.work;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

import com.example.work.ExportController.Progress;
import com.example.work.RunningExport.Order;
import com.example.work.RunningExport.Storage;
import io.clusterboot.Cluster;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the example of {@code docs/guides/run-a-long-task.md}. */
class LongTaskTests {

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcClient jdbc = JdbcClient.create(this.database);

	private final List<Batch> batches = new CopyOnWriteArrayList<>();

	private final CountDownLatch secondBatchMayEnd = new CountDownLatch(1);

	@BeforeEach
	void createTables() {
		this.jdbc.sql("""
				create table export (
					id varchar(36) primary key,
					total bigint not null,
					written bigint default 0 not null,
					last_order bigint default 0 not null,
					finished boolean default false not null
				);
				create table orders (id bigint generated always as identity primary key, amount bigint)
				""").update();
		addOrders(250);
	}

	@AfterEach
	void closeDatabase() {
		this.database.shutdown();
	}

	@Test
	void stoppingMemberFinishesItsBatchAndAnotherWritesTheRest() {
		exportAndEndTheOwner(worker("first", this::putSlowly), (owner) -> {
			CompletableFuture<Void> closed = CompletableFuture.runAsync(owner::close);
			await().atMost(Patience.LIMIT).until(owner::isClosed);
			this.secondBatchMayEnd.countDown();
			assertThat(closed).succeedsWithin(Patience.LIMIT);
		});
		assertThat(this.batches).map(Batch::name).doesNotHaveDuplicates();
	}

	@Test
	@Tag("slow")
	void batchThatACrashCutsShortIsWrittenAgain() {
		// Without time to leave, a stop looks like a crash to the other members.
		exportAndEndTheOwner(worker("first", this::putSlowly).withPropertyValues("clusterboot.leave-timeout=0"),
				ConfigurableApplicationContext::close);
		assertThat(this.batches).filteredOn((batch) -> batch.name().endsWith("/after-100"))
			.map(Batch::member)
			.containsExactly("first", "second");
	}

	private void exportAndEndTheOwner(ApplicationContextRunner owner, Consumer<ConfigurableApplicationContext> end) {
		// The seed node stays, and does not run the entity.
		member().run((seed) -> owner.withPropertyValues(seedNodes(seed)).run((first) -> {
			String id = seed.getBean(ExportController.class).start();
			await().atMost(Patience.LIMIT).until(() -> this.batches.size() == 2);
			worker("second", () -> {
			}).withPropertyValues(seedNodes(seed)).run((second) -> {
				assertThat(progress(second, id)).isEqualTo(new Progress(100, 250, false));
				end.accept(first.getSourceApplicationContext());
				await().atMost(Patience.LIMIT).until(() -> progress(seed, id).finished());
				assertThat(this.batches.get(this.batches.size() - 1).member()).isEqualTo("second");
				List<Order> orders = this.jdbc.sql("select * from orders order by id").query(Order.class).list();
				assertThat(this.batches.stream().map(Batch::orders).distinct().flatMap(List::stream))
					.containsExactlyElementsOf(orders);
				assertThat(progress(second, id).written()).isEqualTo(orders.size());
			});
		}));
	}

	/** Holds the second batch up, and adds orders so that this member never finishes. */
	private void putSlowly() {
		if (this.batches.size() >= 2) {
			try {
				this.secondBatchMayEnd.await();
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException("The batch was interrupted", ex);
			}
			addOrders(100);
		}
	}

	private ApplicationContextRunner worker(String member, Runnable afterPut) {
		Storage storage = (name, orders) -> {
			this.batches.add(new Batch(member, name, orders));
			afterPut.run();
		};
		return member().withBean(Storage.class, () -> storage).withUserConfiguration(RunningExport.class);
	}

	private ApplicationContextRunner member() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
					ClusterEntitiesAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0")
			.withBean(JdbcClient.class, () -> this.jdbc)
			.withUserConfiguration(ExportController.class);
	}

	private static String seedNodes(ApplicationContext seed) {
		return "clusterboot.seed-nodes=" + seed.getBean(Cluster.class).self().address();
	}

	private static Progress progress(ApplicationContext member, String id) {
		return member.getBean(ExportController.class).progress(id).getBody();
	}

	private void addOrders(int count) {
		this.jdbc.sql("insert into orders (amount) select x from system_range(1, ?)").param(count).update();
	}

	private record Batch(String member, String name, List<Order> orders) {
	}

}
