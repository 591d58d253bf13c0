package com.example.work;

import java.util.List;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

/** The long task of {@code docs/guides/run-a-long-task.md}. */
@ClusterEntity(ids = "openExports")
class RunningExport implements EntityLifecycle {

	private final JdbcClient jdbc;

	private final Storage storage;

	private String id;

	RunningExport(JdbcClient jdbc, Storage storage) {
		this.jdbc = jdbc;
		this.storage = storage;
	}

	@Override
	public void activate(EntityContext context) {
		this.id = context.id();
	}

	@Scheduled(fixedDelay = 10)
	void writeNextBatch() {
		this.jdbc.sql("select last_order from export where id = ? and not finished")
			.param(this.id)
			.query(Long.class)
			.optional()
			.ifPresent(this::writeBatchAfter);
	}

	private void writeBatchAfter(long lastOrder) {
		List<Order> orders = this.jdbc.sql("select * from orders where id > ? order by id limit 100")
			.param(lastOrder)
			.query(Order.class)
			.list();
		if (orders.isEmpty()) {
			this.jdbc.sql("update export set finished = true where id = ?").param(this.id).update();
			return;
		}
		this.storage.put(this.id + "/after-" + lastOrder, orders);
		this.jdbc.sql("update export set last_order = ?, written = written + ? where id = ? and last_order = ?")
			.params(orders.get(orders.size() - 1).id(), orders.size(), this.id, lastOrder)
			.update();
	}

	record Order(long id) {
	}

	interface Storage {

		/** Writes a file, and replaces any file with the same name. */
		void put(String name, List<Order> orders);

	}

}
