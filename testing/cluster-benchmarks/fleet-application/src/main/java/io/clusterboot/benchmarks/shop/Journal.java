package io.clusterboot.benchmarks.shop;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberDownEvent;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Appends the runs of the jobs and the events of the cluster to a file that all replicas
 * share. A line has the time in ms, the replica, the kind of entry and its subject.
 */
@Component
class Journal {

	/** Unlike a channel, a stream stays open when a job is interrupted. */
	private final FileOutputStream file;

	private final String replica;

	Journal(@Value("${shop.journal}") String file, @Value("${shop.replica}") String replica) throws IOException {
		this.file = new FileOutputStream(file, true);
		this.replica = replica;
	}

	@EventListener(ApplicationStartedEvent.class)
	void onStarted() {
		write("STARTED", this.replica);
	}

	@EventListener
	void onLeaderChanged(LeaderChangedEvent event) {
		Member leader = event.leader();
		if (leader != null) {
			write("LEADER", leader.address());
		}
	}

	@EventListener
	void onUnreachable(MemberUnreachableEvent event) {
		write("UNREACHABLE", event.member().address());
	}

	@EventListener
	void onDown(MemberDownEvent event) {
		write("DOWN", event.member().address());
	}

	void write(String kind, Object subject) {
		String line = System.currentTimeMillis() + " " + this.replica + " " + kind + " " + subject + "\n";
		try {
			this.file.write(line.getBytes(StandardCharsets.UTF_8));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Component
	static class Jobs {

		private final Journal journal;

		Jobs(Journal journal) {
			this.journal = journal;
		}

		@Scheduled(cron = "* * * * * *")
		@OnOneMember("second")
		void eachSecond() {
			record();
		}

		@Scheduled(cron = "*/10 * * * * *")
		@OnOneMember("ten-seconds")
		void everyTenSeconds() {
			record();
		}

		@Scheduled(cron = "0 * * * * *")
		@OnOneMember("minute")
		void eachMinute() {
			record();
		}

		private void record() {
			JobRun run = JobRun.current();
			this.journal.write("RUN", run.job() + "@" + run.dueTime());
		}

	}

}
