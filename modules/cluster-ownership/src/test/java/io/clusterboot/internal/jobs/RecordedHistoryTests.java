package io.clusterboot.internal.jobs;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.jobs.v1.JobUpdates;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens the history, the pause and the checkpoint of a job as a member of commit 3b0a1ecd
 * has passed them on. They are format version 1, so they never change.
 */
class RecordedHistoryTests {

	private static final String UPDATES = """
			0aab010a066578706f727410031a190a086163636f756e7473120770726963696e671a0473686f70221a080710011880\
			c9fef5d668220b30202a202a202a202a202a30012a2508071001180220072a056669727374308a3e4080d8f9f5d66848\
			8ad8f9f5d66850fa0158012a3f08071002180420072a056669727374308a3e380140e0acfdf5d66848eaacfdf5d66850\
			28580262174e6f207370616365206c656674206f6e206465766963653007122e0a086163636f756e7473100722206578\
			706f72742030202a202a202a202a202a3d31373938333732383030303030\
			""";

	private static final Instant DUE = Instant.parse("2026-12-27T12:00:00Z");

	@Test
	void opensTheRecordedHistory() throws IOException {
		NodeId owner = new NodeId(new NodeAddress("first", 7946), 1);
		NodeId self = new NodeId(new NodeAddress("second", 7946), 1);
		JobBoard board = new JobBoard(ClusterState.outside("shop", self, 0, List.of()));
		board.onState(ClusterState.builder("shop", self)
			.members(List.of(Member.builder(owner).upNumber(1).build(), Member.builder(self).upNumber(2).build()))
			.build());
		board.onUpdates(owner, JobUpdates.parseFrom(HexFormat.of().parseHex(UPDATES)));
		JobStatus job = board.status("export", DUE.plusSeconds(41));
		assertThat(job.singleton()).isEqualTo("accounts");
		assertThat(job.role()).isEqualTo("pricing");
		assertThat(job.schedule()).isEqualTo("0 * * * * *");
		assertThat(job.paused()).isTrue();
		assertThat(job.runs()).containsExactly(
				new RunReport(7, 2, DUE.plusSeconds(30), owner.address(), true, DUE.plusMillis(30_005),
						Duration.ofMillis(40), Outcome.FAILED, "No space left on device"),
				new RunReport(7, 1, DUE, owner.address(), false, DUE.plusMillis(5), Duration.ofMillis(250),
						Outcome.SUCCEEDED, ""));
		assertThat(board.checkpoint("accounts").orElseThrow().getText())
			.isEqualTo("export 0 * * * * *=" + DUE.toEpochMilli());
	}

}
