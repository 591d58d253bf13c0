package io.clusterboot.benchmarks.workers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An outbox with an entity for each partition. A row occupies one of the connections of
 * its replica while it waits for the {@link Broker}. A semaphore stands for their pool,
 * and a sleep for the I/O.
 */
@Configuration(proxyBeanMethods = false)
class Outbox {

	static final int PARTITIONS = 16;

	private static final int ROW_MILLIS = 20;

	private static final int BATCH_SIZE = 10;

	private final Broker broker;

	private volatile Semaphore pool = new Semaphore(0);

	private volatile int rows;

	Outbox(@Value("${broker}") String directory) {
		this.broker = new Broker(Path.of(directory));
	}

	@Bean
	EntityIds partitionIds() {
		return EntityIds.range(PARTITIONS);
	}

	/**
	 * Gives the partitions work.
	 * @param rows the rows of each partition, with those that are published
	 * @param connections the connections of this replica
	 */
	void fill(int rows, int connections) {
		this.pool = new Semaphore(connections, true);
		this.rows = rows;
	}

	private void publish(int partition, int row) throws IOException, InterruptedException {
		Semaphore pool = this.pool;
		pool.acquire();
		try {
			Thread.sleep(ROW_MILLIS);
			this.broker.append(partition, row);
		}
		finally {
			pool.release();
		}
	}

	/** Reads its position only once, so a second instance would repeat a row. */
	@ClusterEntity(ids = "partitionIds")
	static class Partition implements EntityLifecycle, DisposableBean {

		private final Outbox outbox;

		private int id;

		private int next;

		Partition(Outbox outbox) {
			this.outbox = outbox;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = Integer.parseInt(context.id());
			this.next = this.outbox.broker.rows(this.id);
			Replica.instances.incrementAndGet();
		}

		@Scheduled(fixedDelay = 5)
		void publishBatch() throws IOException, InterruptedException {
			for (int i = 0; i < BATCH_SIZE && this.next < this.outbox.rows; i++) {
				this.outbox.publish(this.id, this.next++);
			}
		}

		@Override
		public void destroy() {
			Replica.instances.decrementAndGet();
		}

	}

}
