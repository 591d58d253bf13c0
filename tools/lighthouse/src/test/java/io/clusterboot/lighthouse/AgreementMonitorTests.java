package io.clusterboot.lighthouse;

import java.util.List;
import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

/**
 * Tests for {@link AgreementMonitor}.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class AgreementMonitorTests {

	private final Cluster cluster = Mockito.mock();

	private final AgreementMonitor monitor = new AgreementMonitor(this.cluster);

	@Test
	void doesNotReportAChangeInProgress(CapturedOutput output) {
		check(false, AgreementMonitor.CHECKS_BEFORE_REPORT - 1);
		check(true, 1);
		check(false, AgreementMonitor.CHECKS_BEFORE_REPORT - 1);
		assertThat(output.getAll()).doesNotContain("greement");
	}

	@Test
	void reportsMissingAgreementRepeatedlyAndItsEnd(CapturedOutput output) {
		check(false, AgreementMonitor.CHECKS_BEFORE_REPORT);
		assertThat(output.getAll()).containsOnlyOnce(
				"No agreement for 30 s, so no member can be added or removed: 10.0.0.6:7946 is unreachable");
		check(false, AgreementMonitor.CHECKS_BETWEEN_REPORTS - 1);
		assertThat(output.getAll()).containsOnlyOnce("No agreement");
		check(false, 1);
		assertThat(output.getAll().lines().filter((line) -> line.contains("No agreement"))).hasSize(2);
		check(true, 2);
		assertThat(output.getAll()).containsOnlyOnce("Agreement reached again");
	}

	@Test
	void doesNotReportAGroupThatIsNotPrimary(CapturedOutput output) {
		check(false, new Group(false, List.of(), null, Map.of()),
				AgreementMonitor.CHECKS_BEFORE_REPORT + AgreementMonitor.CHECKS_BETWEEN_REPORTS);
		assertThat(output.getAll()).doesNotContain("greement");
	}

	@Test
	void restartsTheTimeWhenTheGroupBecomesPrimary(CapturedOutput output) {
		check(false, AgreementMonitor.CHECKS_BEFORE_REPORT - 1);
		check(false, new Group(false, List.of(), null, Map.of()), 1);
		check(false, AgreementMonitor.CHECKS_BEFORE_REPORT - 1);
		assertThat(output.getAll()).doesNotContain("greement");
	}

	private void check(boolean agreed, int checks) {
		check(agreed, new Group(true, List.of(), null, Map.of()), checks);
	}

	private void check(boolean agreed, Group group, int checks) {
		NodeId self = new NodeId(NodeAddress.parse("10.0.0.5:7946"), 1);
		given(this.cluster.state()).willReturn(ClusterState.builder("shop", self)
			.clusterId(new ClusterId(1, 2))
			.view(1)
			.agreed(agreed)
			.blockedBy(List.of("10.0.0.6:7946 is unreachable"))
			.group(group)
			.build());
		for (int i = 0; i < checks; i++) {
			this.monitor.check();
		}
	}

}
