package io.clusterboot.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The part of a {@link Replica} with entities that are always on: a range of partitions,
 * which no call reaches. Each has two keys in the {@link History}, one for its runs and
 * one for the lives of its instances.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(Partitions.SIZE)
class Partitions {

	/** The property with the size of the range. */
	static final String SIZE = "partitions.size";

	/** The start of both keys. */
	static final String PREFIX = "partition-";

	private static final Duration RUN_TIME = Duration.ofMillis(700);

	/** Returns the keys of the runs. */
	static List<String> keys(int size) {
		return IntStream.range(0, size).mapToObj((id) -> PREFIX + id).toList();
	}

	@Bean
	EntityIds partitionIds(@Value("${" + SIZE + "}") int size) {
		return EntityIds.range(size);
	}

	/**
	 * Is nearly always busy, like a worker with a backlog. An instance lasts until it is
	 * destroyed, as its connection would. One that was not passivated counts as
	 * interrupted.
	 */
	@ClusterEntity(ids = "partitionIds")
	static class Partition implements EntityLifecycle, DisposableBean {

		private final Journal journal;

		private EntityContext context;

		private Journal.Entry life;

		private boolean passivated;

		Partition(@Value("${replica.journal}") String journal) {
			this.journal = new Journal(Path.of(journal));
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
			this.life = this.journal.begin(PREFIX + context.id() + "-instance", context.token(), null);
		}

		@Scheduled(fixedDelay = 100)
		void publish() {
			Workload.work(this.journal.begin(PREFIX + this.context.id(), this.context.token(), null), RUN_TIME,
					() -> true);
			this.life.write();
		}

		@Override
		public void passivate() {
			this.passivated = true;
		}

		@Override
		public void destroy() {
			if (this.passivated) {
				this.life.write();
			}
			else {
				this.life.onInterrupt();
			}
		}

	}

}
