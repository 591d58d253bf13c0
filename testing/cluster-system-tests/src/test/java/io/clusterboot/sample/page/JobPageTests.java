package io.clusterboot.sample.page;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobCommandException;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.system.Chromium;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the jobs on the page in a browser, with jobs in the state that a test needs.
 */
@SpringBootTest(classes = { SampleApplication.class, ClusterPageTests.Fake.class, JobPageTests.FakeJobs.class },
		webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "clusterboot.enabled=false", "management.endpoint.cluster.access=unrestricted" })
@MockitoBean(types = TrafficController.class)
@DirtiesContext
@Tag("slow")
class JobPageTests {

	private static final Instant LAST_NIGHT = Instant.parse("2026-01-30T02:00:00Z");

	private static final NodeAddress OWNER = FakeCluster.id(7002).address();

	private static final String ODD_NAME = "../<b>a b</b>;%2F?#[eu/1]";

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	@Autowired
	private FakeCluster cluster;

	@Autowired
	private FakeJobs jobs;

	@LocalServerPort
	private int port;

	@BeforeEach
	void setUp() {
		this.cluster.put(7001, MemberStatus.UP, "web");
		this.cluster.put(7002, MemberStatus.UP, "web");
		this.cluster.publish();
		this.jobs.byName.clear();
		this.jobs.commands.clear();
	}

	@Test
	void showsProblemsFirstAndInTheSummary() {
		Page page = open(1440, 1000);
		assertThat(page.locator("#job-card")).isHidden();
		assertThat(page.locator("#job-summary")).isHidden();
		put("archive", State.IDLE, false, Outcome.SUCCEEDED);
		assertThat(page.locator("#job-summary[data-state=agreed]")).hasText("1 job");
		put("cleanup", State.IDLE, true, Outcome.SKIPPED);
		assertThat(page.locator("#job-summary[data-state=open]")).hasText("2 jobs, 1 paused");
		put("com.example.billing.Invoices.sendInvoices", State.IDLE, false, Outcome.FAILED);
		this.jobs.byName.put("import", new JobStatus("import", "import", "imoprter", "fixed delay 1h", State.NO_MEMBER,
				false, true, null, null, List.of()));
		assertThat(page.locator("#job-summary[data-state=failed]")).hasText("2 of 4 jobs need attention");
		assertThat(page).hasTitle("shop: 2 jobs need attention, 1 job is paused");
		assertThat(page.locator("#verdict")).hasText("Something is wrong: 2 jobs need attention, 1 job is paused");
		assertThat(rows(page)).containsText(new String[] { "java.io.IOException: <i>no disk</i>",
				"no memberoverdueneeds the role imoprter", "paused", "succeeded" });
		assertThat(rows(page).last()).isInViewport();
		Pages.assertAccessible(page);
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-jobs.png")));
	}

	@Test
	void showsTheRunsOfAJobWithAnyName() {
		put(ODD_NAME, State.IDLE, false, Outcome.FAILED);
		Page page = open(1440, 1000);
		page.locator("#jobs .plain").click();
		assertThat(page.locator("#job-name")).hasText(ODD_NAME);
		Locator runs = page.locator("#runs tbody tr");
		assertThat(runs).hasCount(20);
		assertThat(runs.first()).containsText("failed1 min 2 s127.0.0.1:7002java.io.IOException: <i>no disk</i>");
		Pages.assertAccessible(page);
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-runs.png")));
		put(ODD_NAME, State.IDLE, false, Outcome.SUCCEEDED);
		assertThat(runs.first()).containsText("succeeded");
		page.locator("#close-job").click();
		assertThat(page.locator("#jobs .plain")).isFocused();
	}

	@Test
	void sendsEachCommandOnceAfterAConfirmationAndShowsARefusal() {
		put(ODD_NAME, State.IDLE, false, Outcome.SUCCEEDED);
		Page page = open(1440, 1000);
		this.jobs.answer = new CompletableFuture<>();
		page.getByLabel("Run " + ODD_NAME).click();
		page.locator("#confirm").dblclick();
		await().until(() -> !this.jobs.commands.isEmpty());
		this.jobs.answer.complete(null);
		assertThat(page.locator("#confirmation")).isHidden();
		assertThat(page.getByLabel("Resume " + ODD_NAME)).isHidden();
		page.getByLabel("Pause " + ODD_NAME).click();
		assertThat(page.locator("#effect")).containsText(this.jobs.pauseDuration(ODD_NAME));
		page.locator("#confirm").click();
		assertThat(page.locator("#confirmation")).isHidden();
		put(ODD_NAME, State.IDLE, true, Outcome.SUCCEEDED);
		this.jobs.answer = CompletableFuture
			.failedFuture(new JobCommandException(JobCommandException.Reason.REFUSED, "Not now"));
		page.getByLabel("Resume " + ODD_NAME).click();
		page.locator("#confirm").click();
		assertThat(page.locator("#failure")).hasText("Not now");
		assertThat(this.jobs.commands).containsExactly("RUN " + ODD_NAME, "PAUSE " + ODD_NAME, "RESUME " + ODD_NAME);
		chromium.discardErrors();
	}

	@Test
	void findsOneOfFiveThousandJobsOnAPhone() {
		IntStream.range(0, 5000)
			.forEach((bean) -> put("com.example.tenants.Synchronization.synchronize[tenant" + bean + "]", State.IDLE,
					false, (bean == 4321) ? Outcome.FAILED : Outcome.SUCCEEDED));
		Page page = open(390, 844);
		rows(page).first().waitFor();
		assertThat(rows(page)).hasCount(100);
		assertThat(rows(page).first()).containsText("tenant4321");
		assertThat(rows(page).first().locator(".pill").first()).isInViewport();
		assertThat(page.locator("#more-jobs")).containsText("the first 100 of 5000 jobs");
		assertThat((Integer) page.evaluate("() => document.documentElement.scrollWidth - innerWidth")).isNotPositive();
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-jobs-phone.png")));
		page.locator("#job-filter").fill("TENANT4999");
		assertThat(rows(page)).hasCount(1);
		page.locator("#jobs .plain").click();
		assertThat(page.locator("#runs tbody tr")).hasCount(20);
		assertThat((Integer) page.locator("#job").evaluate("(job) => job.scrollWidth - job.clientWidth")).isZero();
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-runs-phone.png")));
	}

	/** Sets a job with 20 runs, of which only the last one has the outcome. */
	private void put(String name, State state, boolean paused, Outcome last) {
		List<RunReport> runs = IntStream.range(0, 20).mapToObj((age) -> {
			Outcome outcome = (age == 0) ? last : Outcome.SUCCEEDED;
			Instant due = LAST_NIGHT.minus(Duration.ofDays(age));
			return new RunReport(17, 20 - age, due, OWNER, false, due, Duration.ofSeconds(62), outcome,
					(outcome == Outcome.FAILED) ? "java.io.IOException: <i>no disk</i>" : "");
		}).toList();
		this.jobs.byName.put(name, new JobStatus(name, name, "", "cron 0 0 2 * * *", state, paused, false, OWNER,
				LAST_NIGHT.plus(Duration.ofDays(1)), runs));
	}

	private Page open(int width, int height) {
		Page page = chromium
			.open(new NewContextOptions().setViewportSize(width, height).setReducedMotion(ReducedMotion.REDUCE));
		page.navigate("http://localhost:" + this.port + "/actuator/cluster/dashboard");
		page.locator("#connection[data-state=live]").waitFor();
		return page;
	}

	private static Locator rows(Page page) {
		return page.locator("#jobs tbody tr");
	}

	static class FakeJobs implements ClusterJobs {

		private final Map<String, JobStatus> byName = new ConcurrentSkipListMap<>();

		private final List<String> commands = new CopyOnWriteArrayList<>();

		private volatile CompletableFuture<Void> answer = new CompletableFuture<>();

		@Override
		public List<JobStatus> jobs() {
			return List.copyOf(this.byName.values());
		}

		@Override
		public Optional<JobStatus> job(String name) {
			return Optional.ofNullable(this.byName.get(name));
		}

		@Override
		public CompletableFuture<Void> execute(JobCommand command, String name) {
			this.commands.add(command + " " + name);
			return this.answer;
		}

		@Override
		public void onJobsChanged(Runnable action) {
			// The page polls, and these tests read no meters.
		}

	}

}
