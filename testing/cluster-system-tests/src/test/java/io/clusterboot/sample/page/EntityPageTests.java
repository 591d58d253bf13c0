package io.clusterboot.sample.page;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route.FulfillOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import io.clusterboot.Cluster;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.system.Chromium;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests in a browser what a member without entities shows of a real host. */
@SpringBootTest(classes = SampleApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "clusterboot.port=0", "clusterboot.host=127.0.0.1", "clusterboot.seed-nodes=",
				"spring.test.metrics.export=true" })
@DirtiesContext
@Tag("slow")
class EntityPageTests {

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	@Autowired
	private ApplicationContext viewer;

	@Test
	void showsEntitiesOnlyWhileAMemberHostsThem() throws Exception {
		Page page = chromium.open();
		List<String> requests = new CopyOnWriteArrayList<>();
		page.onRequest((request) -> requests.add(request.url()));
		page.navigate(actuator(this.viewer) + "/cluster/dashboard");
		page.waitForCondition(() -> requests.stream().filter((url) -> url.endsWith("/cluster")).count() >= 3);
		assertThat(requests).noneMatch((url) -> url.endsWith("/entities"));
		assertThat(page.locator("#entity-card")).isHidden();
		try (ConfigurableApplicationContext host = new SpringApplicationBuilder(SampleApplication.class, OpenRoom.class)
			.run("--rooms=true", "--server.port=0", "--clusterboot.port=0", "--clusterboot.host=127.0.0.1",
					"--clusterboot.seed-nodes=" + address(this.viewer))) {
			assertThat(this.viewer.getBean(ClusterEntities.class).get(Room.class, "lobby").enter()).isOne();
			assertThat(page.locator("#entities tbody tr > *"))
				.hasText(new String[] { "Room", address(host), "1", "1", "0", "0", "1", "0", "0" });
			assertThat(page.locator("#always-on")).isHidden();
			assertThat(page.locator("#owners")).not().containsText("Room");
			assertThat(meters(page, this.viewer)).contains("clusterboot_node").doesNotContain("clusterboot_entity_");
			assertThat(meters(page, host)).contains("clusterboot_locks_held_locks 0.0",
					"clusterboot_entity_shards{type=\"Room\"} 1.0", "clusterboot_entity_instances{type=\"Room\"} 1.0",
					"clusterboot_entity_queued{type=\"Room\"} 0.0",
					"clusterboot_entity_activations_total{type=\"Room\"} 1.0",
					"clusterboot_entity_discards_total{type=\"Room\"} 0.0",
					"clusterboot_entity_rejections_total{type=\"Room\"} 0.0");
			looksUpAnyName(page, host);
			saysFirstWhatIsWrong(page, host);
			showsASilentHostAndMarkupAsText(page);
			page.route("**/entities", (route) -> route.fulfill(new FulfillOptions().setBody("no JSON")));
			assertThat(page.locator("#entity-card[data-stale]")).isVisible();
		}
		assertThat(page.locator("#entity-card")).isHidden();
		assertThat(page.locator("#problems")).isHidden();
		ClusterRuntime node = this.viewer.getBean(ClusterRuntime.class);
		page.waitForCondition(() -> {
			node.setKeyDelay(new KeyDelay(node.self(), node.now(), 0, 40_000, true));
			return page.locator("#verdict").textContent().contains("wait (the leases of former owners end in");
		});
		page.route("**/cluster", (route) -> route.fulfill(new FulfillOptions().setBody("no JSON")));
		assertThat(page.locator("#verdict")).containsText("Unknown: this page cannot read the state");
	}

	@Test
	void showsAnIdThatKeepsFailingAsTextUntilItRecovers() {
		Page page = chromium.open();
		page.navigate(actuator(this.viewer) + "/cluster/dashboard");
		try (ConfigurableApplicationContext host = new SpringApplicationBuilder(SampleApplication.class, Pump.class)
			.initializers((context) -> context.getBeanFactory()
				.registerSingleton("pumps", (EntityIds) () -> List.of("sound", Pump.BROKEN)))
			.run("--pumps=true", "--server.port=0", "--clusterboot.port=0", "--clusterboot.host=127.0.0.1",
					"--clusterboot.seed-nodes=" + address(this.viewer))) {
			page.waitForCondition(() -> page.locator("#always-on .bad").count() == 1,
					new Page.WaitForConditionOptions().setTimeout(Patience.MILLIS));
			assertThat(page.locator("#always-on tbody tr > *"))
				.containsText(new String[] { "Pump", address(host), "2", "1", Pump.BROKEN + " has failed" });
			assertThat(page.locator("#always-on .detail")).containsText("in a row: IllegalStateException: <i>dry");
			assertThat(page.locator("#verdict[data-state=open]")).containsText("1 entity keeps failing");
			assertThat(meters(page, host)).contains("clusterboot_entity_listed{type=\"Pump\"} 2.0",
					"clusterboot_entity_failing{type=\"Pump\"} 1.0");
			page.getByLabel("Type of an entity").fill("Pump");
			page.locator("#lookup input").last().fill(Pump.BROKEN);
			page.keyboard().press("Enter");
			assertThat(page.locator("#findings td")).containsText(new String[] { "failing", "<i>dry" });
			assertThat(new AxeBuilder(page).include("#entity-card").analyze().getViolations()).isEmpty();
			page.screenshot(
					new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-always-on.png")).setFullPage(true));

			Pump.dry = false;
			page.waitForCondition(() -> page.locator("#always-on .bad").count() == 0,
					new Page.WaitForConditionOptions().setTimeout(Patience.MILLIS));
			assertThat(page.locator("#verdict")).hasText("Nothing is wrong");
		}
		assertThat(page.locator("#entity-card")).isHidden();
	}

	private void looksUpAnyName(Page page, ApplicationContext host) throws Exception {
		String name = "../<b>;%2F~41\\?#\u00fc";
		page.getByLabel("Name of a cache").fill("..");
		page.keyboard().press("Enter");
		assertThat(page.locator("#found .bad")).containsText("no member that keeps a cache named '..'");
		try (ClusterLock lock = host.getBean(ClusterLocks.class).acquire(name, Duration.ofSeconds(15))) {
			page.getByLabel("Name of a lock").fill(name);
			page.keyboard().press("Enter");
			assertThat(page.locator("#findings tr > *"))
				.containsText(new String[] { address(host), "holds", "token " + lock.token() });
		}
		this.viewer.getBean(ClusterEntities.class).get(Room.class, name).enter();
		page.getByLabel("Type of an entity").fill("Room");
		page.locator("#lookup input").last().fill(name);
		page.keyboard().press("Enter");
		assertThat(page.locator("#found")).hasText("Room '" + name + "' is idle on " + address(host));
	}

	private static void saysFirstWhatIsWrong(Page page, ApplicationContext host) {
		assertThat(page.locator("#verdict")).hasText("Nothing is wrong");
		NodeServices.of(host.getBean(Cluster.class))
			.problems()
			.add(() -> List.of(new Problem(Problem.Type.SLOW_WORK, "Work is slow: job '<b>x'")));
		// An idle member looks for problems only every few seconds
		assertThat(page.locator("#verdict[data-state=failed]")).hasText("Something is wrong: slow work",
				new HasTextOptions().setTimeout(Patience.MILLIS));
		assertThat(page.locator("#problems li")).hasText(address(host) + " Work is slow: job '<b>x'");
		assertThat(new AxeBuilder(page).include("#verdict, #problems, #lookup").analyze().getViolations()).isEmpty();
	}

	private static void showsASilentHostAndMarkupAsText(Page page) {
		page.route("**/entities", (route) -> route.fulfill(new FulfillOptions().setBody("""
				{ "hosts": [
				  { "type": "<b>Room", "member": "10.0.0.5:7946", "shards": 131, "instances": 51200, "queued": 3,
				    "rejections": 4, "activations": 74000, "discards": 6, "shardsLost": 7 },
				  { "type": "<b>Room", "member": "10.0.0.6:7946", "noAnswer": "<i>timed out" } ] }""")));
		assertThat(page.locator("#entities .bad")).hasText("does not answer: <i>timed out");
		assertThat(page.locator("#entities tbody tr:first-child > *"))
			.hasText(new String[] { "<b>Room", "10.0.0.5:7946", "131", "51,200", "3", "4", "74,000", "6", "7" });
		assertThat(new AxeBuilder(page).include("#entity-card").analyze().getViolations()).isEmpty();
		page.screenshot(
				new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-entities.png")).setFullPage(true));
	}

	private static String meters(Page page, ApplicationContext node) {
		return page.request().get(actuator(node) + "/prometheus").text();
	}

	private static String actuator(ApplicationContext node) {
		return "http://localhost:" + node.getEnvironment().getProperty("local.server.port") + "/actuator";
	}

	private static String address(ApplicationContext node) {
		return node.getBean(Cluster.class).self().address().toString();
	}

	@ClusterEntity(ids = "pumps")
	@ConditionalOnProperty("pumps")
	static class Pump implements EntityLifecycle {

		static final String BROKEN = "<b>pump/7";

		static volatile boolean dry = true;

		private String id;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
		}

		@Scheduled(fixedDelay = 100)
		void run() {
			if (dry && this.id.equals(BROKEN)) {
				throw new IllegalStateException("<i>dry");
			}
		}

	}

	interface Room {

		int enter();

	}

	/** The condition keeps it out of the other samples that scan this package. */
	@ClusterEntity(Room.class)
	@ConditionalOnProperty("rooms")
	static class OpenRoom implements Room {

		private int guests;

		@Override
		public int enter() {
			return ++this.guests;
		}

	}

}
