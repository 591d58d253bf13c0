package io.clusterboot.spring.autoconfigure.metrics;

import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.FakeJobs;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ClusterJobMetrics}. Alerts rely on the names and the tags.
 */
class ClusterJobMetricsTests {

	private final FakeJobs jobs = new FakeJobs();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	void anApplicationWithoutJobsHasNoMeters() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ClusterJobMetricsAutoConfiguration.class))
			.withBean(FakeCluster.class)
			.withBean(FakeJobs.class, () -> this.jobs)
			.withBean(MeterRegistry.class, () -> this.registry)
			.run((context) -> {
				context.getBean(ClusterJobMetrics.class).bindTo(this.registry);
				assertThat(this.registry.getMeters()).isEmpty();
			});
	}

	@Test
	void metersFollowTheStateOfAJob() {
		this.jobs.put(FakeJobs.status("report", State.NO_MEMBER));
		bind();
		assertThat(problems("report")).containsExactly("no-member");
		assertThat(value("clusterboot.job.last.success", "report")).isNaN();
		this.jobs.put(FakeJobs.status("report", State.IDLE, Outcome.FAILED, Outcome.SUCCEEDED, Outcome.SUCCEEDED));
		assertThat(problems("report")).containsExactly("failed");
		assertThat(value("clusterboot.job.last.success", "report"))
			.isEqualTo((double) FakeJobs.LAST_NIGHT.getEpochSecond() - 86_400);
		assertThat(value("clusterboot.job.paused", "report")).isZero();
		this.jobs.put(new JobStatus("report", "report", "", "", State.IDLE, true, true, null, null, List.of()));
		assertThat(problems("report")).containsExactly("overdue");
		assertThat(value("clusterboot.job.paused", "report")).isOne();
	}

	@Test
	void metersComeAndGoWithTheirJob() {
		bind();
		this.jobs.put(FakeJobs.status("two\nlines", State.IDLE, Outcome.INTERRUPTED));
		await().untilAsserted(() -> assertThat(problems("two\\nlines")).containsExactly("interrupted"));
		this.jobs.drop("two\nlines");
		await().untilAsserted(() -> assertThat(this.registry.getMeters()).isEmpty());
	}

	@Test
	void thousandsOfJobsOfOneSingletonShareTheirMeters() {
		bind();
		IntStream.range(0, 5000)
			.forEach((bean) -> this.jobs.put(FakeJobs.status("sync[" + bean + "]", State.IDLE,
					(bean % 1000 == 0) ? Outcome.FAILED : Outcome.SUCCEEDED)));
		IntStream.range(0, 100).forEach((bean) -> this.jobs.put(FakeJobs.status("bill[" + bean + "]", State.IDLE)));
		await().untilAsserted(() -> assertThat(this.registry.getMeters()).hasSize(7 * 101));
		assertThat(this.registry.get("clusterboot.job.problems").tags("job.name", "sync", "problem", "failed").gauge())
			.extracting(Gauge::value)
			.isEqualTo(5.0);
		assertThat(this.jobs.listings()).isLessThan(100);
	}

	private void bind() {
		new ClusterJobMetrics(this.jobs, "shop").bindTo(this.registry);
	}

	private List<String> problems(String job) {
		return this.registry.find("clusterboot.job.problems")
			.tags("name", "shop", "job.name", job)
			.gauges()
			.stream()
			.filter((gauge) -> gauge.value() > 0)
			.map((gauge) -> gauge.getId().getTag("problem"))
			.toList();
	}

	private double value(String meter, String job) {
		return this.registry.get(meter).tags("name", "shop", "job.name", job).gauge().value();
	}

}
