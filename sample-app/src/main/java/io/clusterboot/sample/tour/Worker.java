package io.clusterboot.sample.tour;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.Scheduled;

/** An entity that is always on: each listed id works on one member, without a call. */
@Profile("tour")
@ClusterEntity(ids = "workerIds")
class Worker implements EntityLifecycle, AutoCloseable {

	private final WorkerController board;

	private String id = "";

	private long rounds;

	Worker(WorkerController board) {
		this.board = board;
	}

	@Override
	public void activate(EntityContext context) {
		this.id = context.id();
	}

	@Scheduled(fixedRate = 1000)
	void work() {
		this.board.rounds.put(this.id, ++this.rounds);
	}

	@Override
	public void close() {
		this.board.rounds.remove(this.id);
	}

}
