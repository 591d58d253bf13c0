package com.example.work;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.example.work.Billing.BilledTenant;
import com.example.work.Devices.DeviceConnection;
import com.example.work.Outbox.Event;
import com.example.work.Outbox.OutboxPartition;
import io.clusterboot.Cluster;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the examples of {@code docs/guides/spread-work.md}. */
@Tag("slow")
class SpreadWorkTests {

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcClient jdbc = JdbcClient.create(this.database);

	private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();

	@AfterEach
	void closeDatabase() {
		this.database.shutdown();
	}

	@Test
	void outboxSpreadsAndKeepsTheOrderOfEachPartitionWhenAReplicaStops() {
		execute("create table outbox (id bigint generated always as identity primary key, order_id bigint)");
		outbox((event, token) -> this.deliveries.add(new Delivery("first", event, token))).run((first) -> {
			outbox((event, token) -> this.deliveries.add(new Delivery("second", event, token)))
				.withPropertyValues(seed(first))
				.run((second) -> await().atMost(Patience.LIMIT).until(() -> {
					addAnEventToEachPartition();
					return this.deliveries.stream()
						.filter((one) -> one.replica().equals("second"))
						.map(Delivery::partition)
						.distinct()
						.count() > 5;
				}));
			addAnEventToEachPartition();
			await().atMost(Patience.LIMIT).until(() -> count("outbox") == 0);
		});
		List<Long> ids = this.deliveries.stream().map((one) -> one.event().id()).sorted().toList();
		assertThat(ids).doesNotHaveDuplicates().endsWith((long) ids.size());
		assertThat(this.deliveries.stream().collect(Collectors.groupingBy(Delivery::partition)).values())
			.hasSize(Outbox.PARTITIONS)
			.allSatisfy((partition) -> {
				assertThat(partition.stream().map((one) -> one.event().id())).isSorted();
				assertThat(partition.stream().map(Delivery::token)).isSorted();
			});
	}

	@Test
	void eventWhoseSendFailsIsSentAgainBeforeTheNextOne() {
		execute("create table outbox (id bigint, order_id bigint); insert into outbox values (1, 7), (2, 7), (3, 7)");
		AtomicBoolean failed = new AtomicBoolean();
		outbox((event, token) -> {
			this.deliveries.add(new Delivery("first", event, token));
			if (event.id() == 2 && !failed.getAndSet(true)) {
				throw new IllegalStateException("The acknowledgement is lost");
			}
		}).run((context) -> await().atMost(Patience.LIMIT).until(() -> count("outbox") == 0));
		assertThat(this.deliveries).map((one) -> one.event().id()).containsExactly(1L, 2L, 2L, 3L);
	}

	@Test
	void deviceIsConnectedFromItsInsertToItsDeleteAndAgainAfterALoss() {
		execute("create table device (id varchar); create table reading (id serial, device varchar, text varchar)");
		FakeGateway gateway = new FakeGateway();
		replica(Devices.class, DeviceConnection.class).withBean(FakeGateway.class, () -> gateway).run((context) -> {
			execute("insert into device values ('fan')");
			context.getBean(Devices.class).add("pump");
			await().atMost(Patience.LIMIT).until(() -> count("reading where device = 'pump'") == 1);
			FakeConnection first = gateway.open.get("pump");
			// More than a mailbox holds.
			List<String> readings = IntStream.range(0, 1500).mapToObj(String::valueOf).toList();
			readings.forEach(first::receive);
			gateway.refuseNext.set(true);
			first.lose();
			await().atMost(Patience.LIMIT).until(() -> count("reading where device = 'pump' and text = 'hello'") == 2);
			assertThat(gateway.refuseNext).isFalse();
			assertThat(first.thread.isTerminated()).isTrue();
			assertThat(this.jdbc.sql("select text from reading where text <> 'hello' order by id")
				.query(String.class)
				.list()).isEqualTo(readings);

			// Its thread waits for a task while the instance ends.
			readings.forEach(gateway.open.get("pump")::receive);
			execute("delete from device where id = 'pump'");
			context.getBean(Devices.class).add("valve");
			await().atMost(Patience.LIMIT)
				.untilAsserted(() -> assertThat(gateway.open).containsOnlyKeys("fan", "valve"));
			readings.forEach(gateway.open.get("valve")::receive);
		});
		assertThat(gateway.open).isEmpty();
	}

	@Test
	void readingsThatPrecedeTheConfirmationOfAConnectionAreStoredInOrder() {
		execute("create table device (id varchar); create table reading (id serial, device varchar, text varchar)");
		FakeGateway gateway = new FakeGateway();
		// More than a mailbox holds.
		gateway.early = IntStream.range(0, 1500).mapToObj(String::valueOf).toList();
		replica(Devices.class, DeviceConnection.class).withBean(FakeGateway.class, () -> gateway).run((context) -> {
			context.getBean(Devices.class).add("pump");
			await().atMost(Patience.LIMIT).until(() -> count("reading") >= gateway.early.size());
		});
		assertThat(this.jdbc.sql("select text from reading order by id").query(String.class).list())
			.isEqualTo(gateway.early);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void earlyReadingsThatAreNotStoredAreLogged(CapturedOutput output) {
		execute("create table device (id varchar); create table reading (device varchar, text varchar(5))");
		FakeGateway gateway = new FakeGateway();
		gateway.early = List.of("too long", "next");
		replica(Devices.class, DeviceConnection.class).withBean(FakeGateway.class, () -> gateway).run((context) -> {
			context.getBean(Devices.class).add("pump");
			await().atMost(Patience.LIMIT).untilAsserted(() -> assertThat(output).contains("too long", "Task dropped"));
		});
	}

	@Test
	void jobBillsEachTenantAlthoughOneFails() {
		execute("""
				create table tenant (id varchar, billed timestamp with time zone, check (id <> 'broken' or billed is null));
				insert into tenant (id) values ('broken'), ('ann'), ('bob')""");
		replica(Billing.class, BilledTenant.class).withPropertyValues("billing.cron=* * * * * *")
			.run((context) -> await().atMost(Patience.LIMIT)
				.until(() -> count("tenant where billed is not null") == 2));
	}

	private ApplicationContextRunner outbox(Outbox.Broker broker) {
		return replica(Outbox.class, OutboxPartition.class).withBean(Outbox.Broker.class, () -> broker);
	}

	private ApplicationContextRunner replica(Class<?>... beans) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
					ClusterEntitiesAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0")
			.withBean(JdbcClient.class, () -> this.jdbc)
			.withBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(this.database))
			.withUserConfiguration(Transactions.class)
			.withUserConfiguration(beans);
	}

	private static String seed(ApplicationContext replica) {
		return "clusterboot.seed-nodes=" + replica.getBean(Cluster.class).self().address();
	}

	private void addAnEventToEachPartition() {
		execute("insert into outbox (order_id) select x from system_range(1, " + Outbox.PARTITIONS + ")");
	}

	private void execute(String sql) {
		this.jdbc.sql(sql).update();
	}

	private int count(String rows) {
		return this.jdbc.sql("select count(*) from " + rows).query(Integer.class).single();
	}

	private record Delivery(String replica, Event event, long token) {

		long partition() {
			return this.event.orderId() % Outbox.PARTITIONS;
		}

	}

	@EnableTransactionManagement
	static class Transactions {

	}

	static final class FakeGateway implements Devices.Gateway {

		final Map<String, FakeConnection> open = new ConcurrentHashMap<>();

		final AtomicBoolean refuseNext = new AtomicBoolean();

		volatile List<String> early = List.of("hello");

		/** Delivers the early readings before it confirms the connection. */
		@Override
		public Devices.Connection connect(String id, Consumer<String> onReading, Consumer<IOException> onLoss) {
			if (this.refuseNext.getAndSet(false)) {
				throw new IllegalStateException("Connection refused");
			}
			FakeConnection connection = new FakeConnection(Executors.newSingleThreadExecutor(), onReading, onLoss);
			this.open.put(id, connection);
			assertThat(CompletableFuture.runAsync(() -> this.early.forEach(onReading), connection.thread))
				.succeedsWithin(Patience.LIMIT);
			return () -> {
				connection.close();
				this.open.remove(id, connection);
			};
		}

	}

	record FakeConnection(ExecutorService thread, Consumer<String> onReading, Consumer<IOException> onLoss) {

		void receive(String reading) {
			CompletableFuture<Void> unused = CompletableFuture.runAsync(() -> this.onReading.accept(reading),
					this.thread);
		}

		void lose() {
			CompletableFuture<Void> unused = CompletableFuture
				.runAsync(() -> this.onLoss.accept(new IOException("Connection reset")), this.thread);
		}

		/** Waits for its thread, as many clients do. */
		void close() {
			this.thread.shutdownNow();
			await().atMost(Patience.LIMIT).until(this.thread::isTerminated);
		}

	}

}
