package io.clusterboot.spring.test;

import io.clusterboot.internal.spring.report.ReplicaReport;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import org.assertj.core.api.AbstractAssert;

import org.springframework.context.ApplicationContext;

/**
 * AssertJ assertions about the replica report of an application, which lists what each
 * member of the application has or does separately. The test needs only one member.
 * <p>
 * The report uses the test's configuration. An {@code application.yml} among the test
 * resources may replace the application's own file. In that case, repeat in the test's
 * file the properties that remove items from the report, such as
 * {@code clusterboot.cache.names} and {@code clusterboot.replica-report.accepted}.
 */
public final class ReplicaReportAssert extends AbstractAssert<ReplicaReportAssert, ApplicationContext> {

	private ReplicaReportAssert(ApplicationContext actual) {
		super(actual, ReplicaReportAssert.class);
	}

	/**
	 * Begins an assertion.
	 * @param context the application
	 * @return the assertion
	 */
	public static ReplicaReportAssert assertThatReplicaReport(ApplicationContext context) {
		return new ReplicaReportAssert(context);
	}

	/**
	 * Verifies that {@code clusterboot.replica-report.accepted} lists each item that the
	 * report has at this moment, except hints. The report cannot see state in fields or
	 * files, so this assertion does not prove that the application works with several
	 * members.
	 * @return this
	 */
	public ReplicaReportAssert hasNoOpenItems() {
		ReplicaReport report = this.actual.getBeanProvider(ReplicaReporter.class).getIfAvailable(() -> {
			throw failure("Expected a replica report, which needs a @SpringBootTest without clusterboot.enabled=false");
		}).report();
		if (!report.open().isEmpty()) {
			failWithMessage("Expected each item of the replica report to be mended, or listed in %s:%n%s",
					ReplicaReport.ACCEPTED, report.describe());
		}
		return this;
	}

}
