package com.example.shop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;

import static io.clusterboot.spring.test.ReplicaReportAssert.assertThatReplicaReport;

/**
 * The example in {@code docs/reference/replica-report.md}.
 */
@Tag("slow")
@SpringBootTest
class ReplicaReportTests {

	@Test
	void worksWithSeveralReplicas(@Autowired ApplicationContext context) {
		assertThatReplicaReport(context).hasNoOpenItems();
	}

}
