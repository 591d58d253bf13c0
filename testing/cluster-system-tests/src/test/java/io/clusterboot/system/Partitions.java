package io.clusterboot.system;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
 * one for the lives of its instances. Tenants with cron schedules are a type of their
 * own, because the times of runs do not pass between ranges of different sizes.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(Partitions.SIZE)
class Partitions {

	/** The property with the size of the range. */
	static final String SIZE = "partitions.size";

	/** The start of both keys. */
	static final String PREFIX = "partition-";

	static final List<String> TENANTS = IntStream.range(0, 12).mapToObj((id) -> "tenant-" + id).toList();

	/** The period of each cron schedule. No graceful move takes that long. */
	static final Duration CRON_PERIOD = Duration.ofSeconds(10);

	/** The first second of each cron schedule in a minute. */
	static final List<Integer> CRON_OFFSETS = List.of(0, 2, 4, 6, 8);

	private static final Duration RUN_TIME = Duration.ofMillis(700);

	/** Returns the keys of the runs. */
	static List<String> keys(int size) {
		return IntStream.range(0, size).mapToObj((id) -> PREFIX + id).toList();
	}

	static String cronKey(String tenant, int offset) {
		return tenant + "-from-" + offset;
	}

	/** Returns when a cron schedule was last due at a time. */
	static Instant lastDue(int offset, Instant time) {
		long second = time.getEpochSecond();
		return Instant.ofEpochSecond(second - (second - offset) % CRON_PERIOD.toSeconds());
	}

	@Bean
	EntityIds tenantIds() {
		return () -> TENANTS;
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
	@ClusterEntity(ids = "partitionIds", mirrorsDatabase = false)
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

	/**
	 * Has staggered schedules, so that one of them is due around most moves. A run does
	 * not know its due time, and counts for the last one before its start.
	 */
	@ClusterEntity(ids = "tenantIds", mirrorsDatabase = false)
	static class Tenant implements EntityLifecycle {

		private final Journal journal;

		private EntityContext context;

		Tenant(@Value("${replica.journal}") String journal) {
			this.journal = new Journal(Path.of(journal));
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
		}

		@Scheduled(cron = "0/10 * * * * *")
		void from0() {
			run(0);
		}

		@Scheduled(cron = "2/10 * * * * *")
		void from2() {
			run(2);
		}

		@Scheduled(cron = "4/10 * * * * *")
		void from4() {
			run(4);
		}

		@Scheduled(cron = "6/10 * * * * *")
		void from6() {
			run(6);
		}

		@Scheduled(cron = "8/10 * * * * *")
		void from8() {
			run(8);
		}

		private void run(int offset) {
			Instant due = lastDue(offset, Instant.now());
			this.journal.begin(cronKey(this.context.id(), offset), this.context.token(), due);
		}

	}

}
