package io.clusterboot.internal.spring.report;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ReplicaReporter}. */
class ReplicaReporterTests {

	@Test
	void aNewKindOfFindingIsOnlyAHint() {
		ReplicaCheck check = (application) -> Stream.of("task:Import", "files:uploads", "security:passkeys")
			.map((id) -> new LocalItem(id, "It is local.", "Share it"))
			.toList();
		ReplicaReport report = new ReplicaReporter(new DefaultListableBeanFactory(), List.of(), () -> List.of(check))
			.report();
		assertThat(report.open()).flatMap(ReplicaReport.Group::ids).containsExactly("task:Import");
		assertThat(report.hints()).flatMap(ReplicaReport.Group::ids)
			.containsExactly("files:uploads", "security:passkeys");
	}

}
