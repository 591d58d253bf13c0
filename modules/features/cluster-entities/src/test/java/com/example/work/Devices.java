package com.example.work;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** The connections of {@code docs/guides/spread-work.md}. */
class Devices {

	private final JdbcClient jdbc;

	private final ClusterEntities entities;

	Devices(JdbcClient jdbc, ClusterEntities entities) {
		this.jdbc = jdbc;
		this.entities = entities;
	}

	@Bean
	EntityIds deviceIds() {
		return () -> this.jdbc.sql("select id from device").query(String.class).list();
	}

	@Transactional
	public void add(String id) {
		this.jdbc.sql("insert into device (id) values (?)").param(id).update();
		this.entities.refresh(DeviceConnection.class);
	}

	@ClusterEntity(ids = "deviceIds", mirrorsDatabase = false)
	static class DeviceConnection implements EntityLifecycle, AutoCloseable {

		private final JdbcClient jdbc;

		private final Gateway gateway;

		private volatile Connection connection;

		private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

		DeviceConnection(JdbcClient jdbc, Gateway gateway) {
			this.jdbc = jdbc;
			this.gateway = gateway;
		}

		@Override
		public void activate(EntityContext context) {
			Consumer<String> onReading = (reading) -> submit(context, () -> store(context.id(), reading));
			Consumer<IOException> onLoss = (lost) -> submit(context, () -> {
				throw new UncheckedIOException(lost);
			});
			this.connection = this.gateway.connect(context.id(), onReading, onLoss);
		}

		private void submit(EntityContext context, Runnable task) {
			// The cluster logs a task that fails or is dropped.
			this.last = this.last.exceptionally((logged) -> null).thenCompose((done) -> context.submit(task));
			if (this.connection != null) {
				this.last.join();
			}
		}

		@Override
		public void close() {
			if (this.connection != null) {
				this.connection.close();
			}
		}

		private void store(String id, String reading) {
			this.jdbc.sql("insert into reading (device, text) values (?, ?)").params(id, reading).update();
		}

	}

	interface Gateway {

		/**
		 * Calls the listeners on the thread of the connection, also before it returns.
		 */
		Connection connect(String id, Consumer<String> onReading, Consumer<IOException> onLoss);

	}

	interface Connection {

		void close();

	}

}
