package io.clusterboot.sample;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.ScreenshotOptions;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ReducedMotion;
import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.sample.ThreeNodeDemo.Node;
import io.clusterboot.sample.quotes.Pricing;
import io.clusterboot.sample.quotes.Quote;
import io.clusterboot.system.Chromium;
import io.clusterboot.system.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.context.ConfigurableApplicationContext;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the three members of the demo, and their dashboard in a browser.
 */
@Tag("long")
class ThreeNodeDemoTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final LocatorAssertions.HasCountOptions COUNT_WITHIN_TIMEOUT = new LocatorAssertions.HasCountOptions()
		.setTimeout(TIMEOUT.toMillis());

	private static final LocatorAssertions.HasTextOptions TEXT_WITHIN_TIMEOUT = new LocatorAssertions.HasTextOptions()
		.setTimeout(TIMEOUT.toMillis());

	private static final Pattern LESS_THAN_2 = Pattern.compile("^(0|[01]\\.\\d)$");

	private static final String WITHOUT_CACHE = "without-cache";

	private static final String CACHE_NAMES = "clusterboot.cache.names";

	private static final String ACCEPTED = "clusterboot.replica-report.accepted";

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	/**
	 * The file for a new picture of the README, which shows the default ports:
	 * {@code -Dscreenshot=../../docs/images/page.png}.
	 */
	private static final String SCREENSHOT = System.getProperty("screenshot");

	private final List<Node> nodes = (SCREENSHOT != null) ? ThreeNodeDemo.NODES
			: List.of(node("web"), node("web,pricing"), node("web,pricing"));

	private final ThreeNodeDemo demo = new ThreeNodeDemo(this.nodes);

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	@BeforeEach
	void start(TestInfo test) {
		// The polls of a shared cache would count as traffic.
		if (test.getTags().contains(WITHOUT_CACHE)) {
			System.setProperty(CACHE_NAMES, "");
			System.setProperty(ACCEPTED, "cache:*,sse:*");
		}
		this.nodes.forEach((node) -> this.contexts.add(this.demo.start(node)));
		await().atMost(TIMEOUT).until(() -> this.contexts.stream().allMatch((context) -> isComplete(context, 3)));
	}

	@AfterEach
	void close() {
		System.clearProperty(CACHE_NAMES);
		System.clearProperty(ACCEPTED);
		chromium.closePage();
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void showsThreeMembersAndRemovesOneThatLeaves() {
		Page page = chromium.open();
		page.navigate("http://localhost:" + this.nodes.get(0).httpPort() + "/actuator/cluster/dashboard");
		assertThat(members(page)).hasCount(3, COUNT_WITHIN_TIMEOUT);
		assertThat(page.locator("#nodes [data-status=UP]")).hasCount(3);
		assertThat(page.locator("#nodes [data-leader]")).hasCount(1);
		assertThat(page.locator("#agreement")).hasText("agreed");
		assertThat(page.locator("#events")).containsText(this.nodes.get(2).address() + " is UP");

		page.evaluate("() => window.notReloaded = true");
		this.contexts.get(2).close();
		assertThat(members(page)).hasCount(2, COUNT_WITHIN_TIMEOUT);
		String left = this.nodes.get(2).address();
		Locator events = page.locator("#events li")
			.filter(new Locator.FilterOptions().setHasText(left))
			.filter(new Locator.FilterOptions().setHasNotText(Pattern.compile("runs|leader|primary")));
		assertThat(events.first()).containsText(left + " is REMOVED");
		assertThat(events.nth(1)).containsText(left + " is EXITING");
		assertThat(events.nth(2)).containsText(left + " is LEAVING");
		assertThat(page.locator("#agreement")).hasText("agreed");
		assertThat(page.locator("#count")).hasText("2 of 2 up");
		assertThat(page.evaluate("() => window.notReloaded")).isEqualTo(true);
	}

	@Test
	@Tag(WITHOUT_CACHE)
	void showsTheTrafficOfQuotes() {
		Page page = chromium.open(new NewContextOptions().setViewportSize(1280, 820)
			.setDeviceScaleFactor(1.5)
			.setReducedMotion(ReducedMotion.REDUCE));
		page.navigate("http://localhost:" + this.nodes.get(0).httpPort() + "/actuator/cluster/dashboard");
		assertThat(members(page)).hasCount(3, COUNT_WITHIN_TIMEOUT);
		Page quotes = page.context().newPage();
		quotes.navigate("http://localhost:" + this.nodes.get(0).httpPort() + "/");
		quotes.locator("#symbol").fill("ACME");
		quotes.locator("#symbol").press("Enter");
		Quote quote = this.contexts.get(0).getBean(Pricing.class).quote("ACME");
		assertThat(quote.servedBy()).isIn(this.nodes.get(1).address(), this.nodes.get(2).address());
		assertThat(this.contexts)
			.allSatisfy((context) -> assertThat(context.getBean(Pricing.class).quote("ACME")).isEqualTo(quote));
		assertThat(quotes.locator("#quote"))
			.hasText("ACME costs %s, served by %s.".formatted(quote.price(), quote.servedBy()));
		assertThat(quotes.locator("#served li")).hasText(quote.servedBy() + ": 1 quote");

		quotes.getByLabel("20 quotes per second").check();
		for (Node pricing : this.nodes.subList(1, 3)) {
			assertThat(rate(page, this.nodes.get(0), pricing)).not().hasText(LESS_THAN_2, TEXT_WITHIN_TIMEOUT);
			assertThat(rate(page, pricing, this.nodes.get(0))).not().hasText(LESS_THAN_2, TEXT_WITHIN_TIMEOUT);
		}
		assertThat(quotes.locator("#served li")).hasCount(2);
		assertThat(page.locator("#links .link[data-busy]")).not().hasCount(0);
		assertThat(page.locator("#applications tbody tr > *"))
			.containsText(new String[] { "sample", "1.0.0", "3 of 3" });
		assertThat(page.locator("#handlers")).containsText("Pricing.quote");
		assertThat(page.locator("#verdict")).hasText("Nothing is wrong");
		screenshot(page);
		quotes.getByLabel("20 quotes per second").uncheck();

		assertThat(rate(page, this.nodes.get(0), this.nodes.get(1))).hasText(LESS_THAN_2, TEXT_WITHIN_TIMEOUT);
	}

	@Test
	void showsThatNoMemberServesQuotes() {
		this.contexts.get(1).close();
		this.contexts.get(2).close();
		Page page = chromium.open();
		page.navigate("http://localhost:" + this.nodes.get(0).httpPort() + "/");
		page.getByText("Get quote").click();
		assertThat(page.locator("#quote.bad")).containsText("pricing",
				new LocatorAssertions.ContainsTextOptions().setTimeout(TIMEOUT.toMillis()));
		page.navigate(this.nodes.get(0).origin() + "/actuator/cluster/dashboard");
		assertThat(page.locator("#verdict[data-state=failed]")).containsText("messages fail for lack of a member");
		assertThat(page.locator("#problems")).containsText("Pricing.quote");
		chromium.discardErrors();
	}

	@Test
	void closesAllNodesWithoutWaitingForATimeout() {
		long start = System.nanoTime();
		this.contexts.forEach(ConfigurableApplicationContext::close);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
	}

	private static boolean isComplete(ConfigurableApplicationContext context, int size) {
		ClusterState state = context.getBean(Cluster.class).state();
		return state.agreed() && state.members().size() == size;
	}

	private static void screenshot(Page page) {
		Path target = Path.of((SCREENSHOT != null) ? SCREENSHOT : "target/page.png");
		page.screenshot(new ScreenshotOptions().setPath(target));
	}

	/** Returns the table cell with the messages per second from one node to another. */
	private static Locator rate(Page page, Node from, Node to) {
		Locator row = page.locator("#traffic tbody tr")
			.filter(new Locator.FilterOptions()
				.setHas(page.getByRole(AriaRole.ROWHEADER, new Page.GetByRoleOptions().setName(from.address()))))
			.filter(new Locator.FilterOptions()
				.setHas(page.locator("td:nth-child(2)", new Page.LocatorOptions().setHasText(to.address()))));
		return row.locator("td:nth-child(3)");
	}

	private static Locator members(Page page) {
		return page.locator("#nodes .node:not([data-gone])");
	}

	private static Node node(String roles) {
		return new Node(Ports.free(), Ports.free(), roles);
	}

}
