package io.clusterboot.sample.report;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Logs the number of members. The job runs on one member, and moves to another member
 * when its owner stops.
 */
@Component
class MemberReport {

	private static final Logger logger = LoggerFactory.getLogger(MemberReport.class);

	private final Cluster cluster;

	MemberReport(Cluster cluster) {
		this.cluster = cluster;
	}

	@Scheduled(cron = "${sample.report.cron:*/10 * * * * *}")
	@OnOneMember("member-report")
	void report() {
		long up = this.cluster.state()
			.members()
			.stream()
			.filter((member) -> member.status() == MemberStatus.UP && member.reachable())
			.count();
		// A run that a new owner makes up for starts later than it was due.
		Instant due = JobRun.find().map(JobRun::dueTime).orElseGet(Instant::now);
		logger.info("Report of {}: {} members are up", due.truncatedTo(ChronoUnit.SECONDS), up);
	}

}
