package com.example.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

import io.clusterboot.Cluster;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Jobs and a lock. All nodes append what they have done to one journal: the kind of work,
 * its start and end, the token of the lock, and the jar with the API of Cluster Boot.
 */
@Component
class Work {

	static final String API = Cluster.class.getProtectionDomain().getCodeSource().getLocation().toString();

	private final ClusterLocks locks;

	private final Path journal;

	private final Duration hold;

	Work(ClusterLocks locks, @Value("${shop.directory}") String directory, @Value("${shop.hold:200ms}") Duration hold) {
		this.locks = locks;
		this.journal = Path.of(directory, "journal");
		this.hold = hold;
	}

	@Scheduled(cron = "0/${shop.period:3} * * * * *")
	@OnOneMember("report")
	void report() throws IOException {
		ran("REPORT");
	}

	/** A new owner runs it at once, unless it can read the checkpoint of the last run. */
	@Scheduled(fixedDelayString = "24h")
	@OnOneMember("inventory")
	void inventory() throws IOException {
		done("INVENTORY");
	}

	/** Gives the history of the jobs a failure. */
	@Scheduled(fixedDelayString = "24h")
	@OnOneMember(value = "export", role = "pricing")
	void export() throws IOException {
		throw new IOException("No space left on device");
	}

	@Scheduled(fixedDelay = 10)
	void useLock() throws IOException, InterruptedException {
		try (ClusterLock lock = this.locks.tryAcquire("till", Duration.ofSeconds(1))) {
			if (lock != null) {
				Instant start = Instant.now();
				Thread.sleep(this.hold.toMillis());
				append("LOCK", start, lock.token());
			}
		}
		catch (LockNotAcquiredException ex) {
			// the cluster has logged the reason, and the next run tries again
		}
	}

	void done(String kind) throws IOException {
		append(kind, Instant.now(), 0);
	}

	/** Records a run of a cron job, with its due time as the start. */
	void ran(String kind) throws IOException {
		append(kind, JobRun.current().dueTime(), 0);
	}

	void append(String kind, Instant start, long token) throws IOException {
		String line = "%s %s %s %d %s%n".formatted(kind, start, Instant.now(), token, API);
		Files.writeString(this.journal, line, StandardOpenOption.APPEND);
	}

	/**
	 * A job that is switched on with the update, so that the present build runs it first.
	 */
	@Component
	@ConditionalOnBooleanProperty("shop.audit")
	static class Audit {

		private final Work work;

		Audit(Work work) {
			this.work = work;
		}

		@Scheduled(fixedDelayString = "24h")
		@OnOneMember("audit")
		void audit() throws IOException {
			this.work.done("AUDIT");
		}

	}

}
