package io.clusterboot.testsupport;

import org.junit.jupiter.api.Test;
import org.junit.platform.engine.UniqueId;

import static org.assertj.core.api.Assertions.assertThat;

class FailureReportTests {

	@Test
	void namesEachCauseAndTheLog() {
		UniqueId id = UniqueId.forEngine("junit-jupiter").append("class", "shop.OrderTests").append("method", "pays()");
		Exception failure = new IllegalStateException("no context", new ArithmeticException("no price"));
		assertThat(FailureReport.describe(id, "pays()", failure)).containsSubsequence("FAILED: shop.OrderTests pays()",
				"no context", "FailureReportTests.java", "Caused by: java.lang.ArithmeticException: no price",
				"surefire-reports", "shop.OrderTests-output.txt", "TEST-shop.OrderTests.xml");
	}

}
