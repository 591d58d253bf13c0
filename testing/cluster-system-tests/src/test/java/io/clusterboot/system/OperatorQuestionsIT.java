package io.clusterboot.system;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.deque.html.axecore.results.AxeResults;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.clusterboot.Cluster;
import io.clusterboot.HistoryEntry;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.spring.OnOneMember;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.BeanRegistrar;
import org.springframework.beans.factory.BeanRegistry;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.Scheduled;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Provokes the questions of an operator, and asks the endpoint, the dashboard and
 * clusterctl.
 */
@Tag("slow")
@Tag("alone")
class OperatorQuestionsIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	private final List<Node> nodes = new ArrayList<>();

	@AfterEach
	void close() {
		chromium.closePage();
		Collections.reverse(this.nodes);
		this.nodes.forEach((node) -> node.context.close());
	}

	@Test
	void everyMemberExplainsWhyANodeIsRejected() throws Exception {
		Node seed = member();
		Node other = member();
		Node stranger = start("clusterboot.name=billing");
		String reason = "this is cluster 'shop' and not 'billing'";
		awaitEndpoint(other, "/cluster/" + stranger.address() + "/why", reason);
		assertThat(ctl(1, other.url(), "why", stranger.address())).contains(reason);
		assertThat(ctl(1, stranger.address(), "why", stranger.address())).contains(seed.address(), reason);
		assertThat(ctl(0, other.address(), "why", seed.address())).contains("is a member, with status UP");
		Page page = dashboard(other);
		page.locator("#address").fill(stranger.address());
		page.keyboard().press("Enter");
		assertThat(page.locator("#answer")).containsText(reason);
	}

	@Test
	@Tag("long")
	void aLaterMemberKnowsWhichNodeWasRemovedAndWhy() throws Exception {
		Node seed = member();
		Node crashed = member("clusterboot.leave-timeout=0");
		crashed.context.close();
		awaitEndpoint(seed, "/cluster/history", "is REMOVED");
		Node later = member();
		String reason = crashed.address() + " was declared DOWN by the leader " + seed.address();
		awaitEndpoint(later, "/cluster/" + crashed.address() + "/why", reason,
				"its port refuses connections, reported by", "is REMOVED");
		assertThat(ctl(0, later.address(), "history", "--since", "1h", "--type", "downed,removed")).contains(reason)
			.hasLineCount(2);
		Page page = dashboard(later);
		page.locator("#filter").fill("downed");
		assertThat(page.locator("#events li")).containsText(reason);
	}

	@Test
	@Tag("long")
	void twoClustersAreReported() throws Exception {
		String lateAddress = "127.0.0.1:" + Ports.free();
		Node first = member("clusterboot.on-foreign-cluster=report");
		// this node finds the other cluster at its second seed node
		Node finder = member("clusterboot.on-foreign-cluster=report",
				"clusterboot.seed-nodes=" + first.address() + "," + lateAddress);
		((ClusterRuntime) finder.cluster).suspend();
		Node late = member("clusterboot.on-foreign-cluster=report", "clusterboot.seed-nodes=",
				"clusterboot.port=" + NodeAddress.parse(lateAddress).port());
		((ClusterRuntime) finder.cluster).resume();
		awaitEndpoint(finder, "/cluster", "\"contact\":\"" + lateAddress);
		assertThat(ctl(1, finder.url(), "status")).contains("There is another cluster of this name at " + lateAddress);
		assertThat(ctl(1, first.url() + "," + late.address(), "status")).contains("These members are in 2 clusters");
		Page page = dashboard(finder);
		assertThat(page.locator("#foreign")).containsText(lateAddress);
		assertThat(page.locator("#votes")).containsText("differs");
		for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
			page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
			assertAccessible(page);
		}
		page.setViewportSize(360, 800);
		assertThat((Integer) page.evaluate("() => document.documentElement.scrollWidth - innerWidth")).isNotPositive();
		page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target/dashboard-phone.png")));
	}

	@Test
	@Tag("long")
	void aDrainedNodeFinishesItsWorkBeforeItLeaves() throws Exception {
		Node seed = member("clusterboot.security.allow-commands=true");
		Node busy = member();
		assertThat(ctl(1, busy.address(), "drain", busy.address())).contains("allow-commands");
		try (ClusterLock lock = busy.context.getBean(ClusterLocks.class).tryAcquire("invoice", TIMEOUT)) {
			assertThat(ctl(1, seed.address(), "drain", busy.address(), "--timeout", "1s")).contains("has not left yet",
					"locks 'invoice'");
			assertThat(ctl(0, seed.address(), "locks")).contains("invoice", busy.address());
			awaitEndpoint(busy, "/health/readiness", "OUT_OF_SERVICE");
			assertThat(lock.isHeld()).isTrue();
		}
		awaitEndpoint(seed, "/cluster/" + busy.address() + "/why", "was asked to drain", "it left the cluster");
		Node idle = member();
		assertThat(ctl(0, idle.url(), "drain", idle.address())).contains("is no longer a member");
	}

	@Test
	void theDashboardMovesASingletonAndDrainsItsOwnerAfterAConfirmation() throws Exception {
		Node seed = member();
		awaitEndpoint(seed, "/cluster/history", seed.address() + " runs 'member-report'");
		Node other = member();
		Page page = dashboard(seed);
		page.getByLabel("Move member-report").click();
		assertAccessible(page);
		page.locator("#confirm").click();
		awaitEndpoint(seed, "/cluster/history", other.address() + " runs 'member-report'");
		page.locator("#members").getByText(other.address()).click();
		page.locator("#actions [value=standby]").click();
		page.locator("#confirm").click();
		assertThat(page.locator("#members")).containsText("UP, standby");
		page.locator("#actions [value=activate]").click();
		page.locator("#confirm").click();
		assertThat(page.locator("#actions [value=activate]")).isHidden();
		page.locator("#actions [value=down]").click();
		page.keyboard().press("Enter");
		page.locator("#actions [value=drain]").click();
		assertThat(page.locator("#question")).hasText("Drain " + other.address() + "?");
		page.locator("#confirm").click();
		awaitEndpoint(seed, "/cluster/history", other.address() + " is REMOVED: it left the cluster");
		assertThat(seed.cluster.history()).extracting(HistoryEntry::type).doesNotContain("downed");
		assertThat(ctl(0, seed.url(), "singletons")).contains("member-report", seed.address());
	}

	@Test
	@Tag("long")
	void aMoveSaysWhatItWaitsFor() throws Exception {
		Node seed = member("clusterboot.security.allow-commands=true");
		Node other = member();
		CountDownLatch stopped = new CountDownLatch(1);
		KeyOwner slow = new KeyOwner() {

			@Override
			public void onGranted(KeyClaim claim) {
			}

			@Override
			public void onRevoked(KeyClaim claim) throws InterruptedException {
				stopped.await();
			}

		};
		await().atMost(TIMEOUT).until(seed.context.getBean(Ownership.class).claim("slow", slow)::isOwner);
		KeyClaim next = other.context.getBean(Ownership.class).claim("slow", slow);
		String wait = "waits for the stop of the singleton on " + seed.address();
		Page page = dashboard(other);
		page.getByLabel("Move slow").click();
		page.locator("#confirm").click();
		assertThat(ctl(0, seed.address(), "move", "slow")).contains(wait);
		assertThat(page.locator("#failure")).containsText(wait);
		stopped.countDown();
		await().atMost(TIMEOUT).until(next::isOwner);
	}

	@Test
	void aFailedRunAndAPauseAreKnownAfterACrashOfTheOwner() throws Exception {
		String job = TroubledJobs.FAILING;
		Node seed = member(TroubledJobs.PROPERTY, "clusterboot.security.allow-commands=true");
		awaitEndpoint(seed, "/cluster/history", "runs '" + job);
		Node owner = member(TroubledJobs.PROPERTY, "clusterboot.leave-timeout=0");
		await().atMost(TIMEOUT).untilAsserted(() -> ctl(0, seed.url(), "move", job, "--to", owner.address()));
		String path = "/cluster/jobs/bill~20eu~2F1~3B~25";
		awaitEndpoint(seed, path, "\"state\":\"idle\"", "\"owner\":\"" + owner.address());
		assertThat(ctl(0, seed.address(), "run", job)).contains("has started");
		Page page = dashboard(seed);
		page.getByLabel("Pause " + job).click();
		page.locator("#confirm").click();
		awaitEndpoint(seed, path, "\"paused\":true", "\"outcome\":\"failed\"");
		owner.context.close();
		awaitEndpoint(seed, path, "\"state\":\"idle\"", "\"owner\":\"" + seed.address());

		assertThat(ctl(0, seed.address(), "jobs", job))
			.contains("idle, paused", "(manual)", owner.address(),
					"IllegalStateException: No login with password=s3cret")
			.doesNotContain("\033");
		assertThat(ctl(1, seed.url(), "jobs", "--problems")).contains(job, "no-member").hasLineCount(3);
		assertThat(ctl(1, seed.url(), "run", "unknown")).contains("unknown");
		assertThat(page.locator("#job-summary")).hasText("2 of 4 jobs need attention");
		assertThat(ctl(0, seed.url(), "resume", job)).contains("is resumed");
		assertThat(page.locator("#jobs").getByLabel("Pause " + job)).isVisible();
	}

	@Test
	@Tag("long")
	void theClusterPortListsThousandsOfJobs() throws Exception {
		Node node = member("spring.main.sources=" + Tenants.class.getName());
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(ctl(0, node.address(), "jobs", "sync")).hasLineCount(1 + Tenants.COUNT));
		assertThat(ctl(0, node.address(), "jobs", "sync[tenant/4321]")).contains("No runs are known");
	}

	@Test
	@Tag("long")
	void drainNamesTheJobThatItWaitsFor() throws Exception {
		Node node = member(TroubledJobs.PROPERTY, "troubled.stuck=* * * * * *");
		awaitEndpoint(node, "/cluster/jobs/stuck", "\"state\":\"running\"");
		try {
			assertThat(ctl(1, node.url(), "drain", node.address(), "--timeout", "1s"))
				.contains("It continues to drain, and waits for running jobs 'stuck'");
		}
		finally {
			node.context.getBean(TroubledJobs.class).release();
		}
	}

	@Test
	void theClusterPortNeedsACertificateAndRespectsTheAccessOfTheEndpoint(@TempDir Path directory) throws Exception {
		CertificateAuthority authority = new CertificateAuthority(directory);
		authority.install("node", authority.issue("node"));
		Node node = member(Stream
			.concat(Stream.of(authority.arguments("node")).map((argument) -> argument.substring(2)),
					Stream.of("management.endpoint.cluster.access=read-only",
							"clusterboot.security.allow-commands=true"))
			.toArray(String[]::new));
		String trust = "--cacert=" + directory.resolve("ca.crt");
		String certificate = "--cert=" + directory.resolve("node.crt");
		String key = "--key=" + directory.resolve("node.key");
		assertThat(ctl(3, node.address(), "members", trust)).contains("--cert");
		assertThat(ctl(3, node.address(), "members", trust, certificate, key, "--peer-name=other"))
			.contains("not verified");
		assertThat(ctl(0, node.address(), "wait", "--json", trust, certificate, key)).startsWith("{");
		assertThat(ctl(1, node.address(), "down", node.address(), trust, certificate, key))
			.contains("access=unrestricted");
		assertThat(ctl(1, node.url(), "leave", node.address())).contains("access=unrestricted");
		Node named = start(Stream
			.concat(Stream.of(authority.arguments("node")).map((argument) -> argument.substring(2)),
					Stream.of("clusterboot.ssl.peer-name=shop"))
			.toArray(String[]::new));
		assertThat(ctl(3, named.address(), "members", trust, certificate, key)).contains("does not name its host shop");
	}

	private static void assertAccessible(Page page) {
		AxeResults results = new AxeBuilder(page).analyze();
		assertThat(results.getPasses()).isNotEmpty();
		assertThat(results.getViolations()
			.stream()
			.filter((rule) -> List.of("serious", "critical").contains(rule.getImpact()))
			.map((rule) -> rule.getId() + ": " + rule.getNodes().get(0).getHtml())).isEmpty();
	}

	private static Page dashboard(Node node) {
		Page page = chromium.open();
		page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
		page.navigate(node.url() + "/actuator/cluster/dashboard");
		assertThat(page.locator("#connection")).hasText("live");
		return page;
	}

	private static void awaitEndpoint(Node node, String path, String... texts) {
		HttpClient client = HttpClient.newHttpClient();
		HttpRequest request = HttpRequest.newBuilder(URI.create(node.url() + "/actuator" + path)).build();
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
				.contains(texts));
	}

	private static String ctl(int exitCode, String node, String... arguments) throws Exception {
		ProcessBuilder command = new ProcessBuilder("../../tools/clusterctl/clusterctl", "--node", node)
			.redirectErrorStream(true);
		command.command().addAll(List.of(arguments));
		command.environment().put("XDG_CACHE_HOME", "target");
		Process process = command.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
		return output;
	}

	private Node member(String... properties) {
		Node node = start(properties);
		await().atMost(TIMEOUT)
			.until(() -> node.cluster.state()
				.selfMember()
				.filter((self) -> self.status() == MemberStatus.UP)
				.isPresent());
		return node;
	}

	/** The first node is the seed node. */
	private Node start(String... properties) {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertyValues
			.of("server.port=0", "clusterboot.port=0", "clusterboot.shutdown-delay=0",
					"management.endpoint.cluster.access=unrestricted",
					"clusterboot.seed-nodes=" + (this.nodes.isEmpty() ? "" : this.nodes.get(0).address()))
			.and(properties)
			.applyTo(environment);
		ConfigurableApplicationContext context = new SpringApplicationBuilder(SampleApplication.class)
			.environment(environment)
			.run();
		Node node = new Node(context, context.getBean(Cluster.class));
		this.nodes.add(node);
		return node;
	}

	@Import(Tenants.Registrar.class)
	static class Tenants {

		static final int COUNT = 4900;

		static class Registrar implements BeanRegistrar {

			@Override
			public void register(BeanRegistry registry, Environment environment) {
				IntStream.range(0, COUNT).forEach((tenant) -> registry.registerBean("tenant/" + tenant, Tenant.class));
			}

		}

	}

	static class Tenant {

		@Scheduled(cron = "0 0 2 29 2 *")
		@OnOneMember("sync")
		void synchronize() {
			// only its entry in the list matters
		}

	}

	private record Node(ConfigurableApplicationContext context, Cluster cluster) {

		String address() {
			return this.cluster.self().address().toString();
		}

		String url() {
			return "http://localhost:" + this.context.getEnvironment().getProperty("local.server.port");
		}

	}

}
