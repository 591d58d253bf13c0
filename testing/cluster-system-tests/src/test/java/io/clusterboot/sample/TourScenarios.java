package io.clusterboot.sample;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.ScreenshotOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.HasAttributeOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.HasCountOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.clusterboot.system.Chromium;
import io.clusterboot.testsupport.Patience;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

/**
 * Tests the page of the sample in a browser. Each subclass runs these tests against one
 * way to start three members, of which the first lacks the role {@code pricing}. The
 * tests share the cluster, so each of them leaves it whole.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TourScenarios {

	private static final double LIMIT = (double) Patience.LIMIT.toMillis();

	private static final HasCountOptions COUNT = new HasCountOptions().setTimeout(LIMIT);

	private static final HasTextOptions TEXT = new HasTextOptions().setTimeout(LIMIT);

	private static final ContainsTextOptions PART = new ContainsTextOptions().setTimeout(LIMIT);

	private static final HasAttributeOptions ATTRIBUTE = new HasAttributeOptions().setTimeout(LIMIT);

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	private final List<String> scriptErrors = new CopyOnWriteArrayList<>();

	Page page;

	abstract String address(int member);

	abstract int httpPort(int member);

	/** Begins a graceful shutdown, as a user of this set-up does. */
	abstract void stop(int member);

	/** Starts a member that has stopped, as a user of this set-up does. */
	abstract void start(int member);

	@BeforeEach
	void openPageOfFirstMember() {
		this.scriptErrors.clear();
		// The fixture watches only its own page, which must stay on localhost.
		this.page = chromium.open().context().newPage();
		this.page.onPageError(this.scriptErrors::add);
		this.page.setDefaultTimeout(LIMIT);
		this.page.navigate("http://127.0.0.1:" + httpPort(0) + "/");
		this.page.waitForURL(origin(0) + "/");
		awaitUp(0, 1, 2);
	}

	@AfterEach
	void closePage() {
		chromium.closePage();
		assertThat(this.scriptErrors).isEmpty();
	}

	@Test
	void tourAndDashboardOutliveTheMemberThatServedThem() {
		Page dashboard = this.page.context().newPage();
		dashboard.navigate(origin(0) + "/actuator/cluster/dashboard");
		assertThat(dashboard.locator("#count")).hasText("3 of 3 up", TEXT);
		tryCards(0, 1, 2);
		assertThat(new AxeBuilder(this.page).analyze().getViolations()).isEmpty();
		assertThat(press("Send a request", "limit")).containsExactly(lines(" admitted the request", 0, 1, 2));
		assertThat(press("Send a request", "limit")).filteredOn((line) -> line.endsWith("refused the request"))
			.hasSize(1);
		screenshot("laptop");

		stop(0);
		awaitHeard(0, "MemberRemovedEvent", "MemberExitingEvent", "MemberLeavingEvent");
		assertThat(dashboard.locator("#connection")).hasAttribute("data-state", "lost", ATTRIBUTE);
		assertThat(press("Send a request", "limit")).containsExactly(lines(" refused the request", 1, 2));
		tryCards(1, 2);
		assertThat(this.page.locator("#dashboard")).not().hasAttribute("href", Pattern.compile(origin(0)));
		this.page.setViewportSize(360, 740);
		assertThat(this.page.evaluate("() => document.documentElement.scrollWidth")).isEqualTo(360);
		screenshot("phone");

		start(0);
		awaitUp(0, 1, 2);
		assertThat(heard(1, 0).first()).hasText("MemberUpEvent", TEXT);
		awaitWorkers(0, 1, 2);
		assertThat(dashboard.locator("#connection")).hasAttribute("data-state", "live", ATTRIBUTE);
		assertThat(dashboard.locator("#count")).hasText("3 of 3 up", TEXT);
	}

	@Test
	void onlyThePagesOfMembersMayCallOtherMembers() {
		assertThat(preflight(origin(0), "DELETE", "/tour/cache")).isEqualTo(origin(0));
		assertThat(preflight(origin(0), "GET", "/actuator/cluster")).isEqualTo(origin(0));
		assertThat(preflight(origin(0), "POST", "/actuator/cluster/" + address(2))).isNull();
		assertThat(preflight("http://localhost:1", "GET", "/tour/cache")).isNull();
	}

	@Test
	@Tag("long")
	void callsAMemberThatHasNeverSeenTheMemberOfThePage() {
		stopAndAwaitRemoval(0);
		stopAndAwaitRemoval(1);
		start(1);
		awaitUp(1, 2);
		assertThat(press("Read on all", "cache")).hasSize(2).allMatch((line) -> line.contains("loaded the value"));
		start(0);
		awaitUp(0, 1, 2);
	}

	@Test
	@Tag("long")
	void explainsWhatFailsWhileTwoMembersAreDrainedAndThenRecovers() {
		for (int member : List.of(1, 2)) {
			RequestOptions drain = RequestOptions.create().setData(Map.of("operation", "drain"));
			assertThat(this.page.request().post(origin(member) + "/actuator/cluster/" + address(member), drain)).isOK();
			awaitStatus(member, "not a member");
		}
		assertThat(this.page.locator("#no-leader:visible")).hasCount(1, COUNT);
		assertThat(press("Read on all", "cache")).singleElement(STRING).startsWith(address(0));
		// The counter works until its lease ends.
		eventually(() -> assertThat(press("Count", "counter")).singleElement(STRING).contains("leader"));
		this.page.getByLabel("20 quotes per second").check();
		assertThat(this.page.locator("#quote.bad")).containsText("pricing", PART);
		screenshot("drained");

		// A seed node that restarts does not vote while a drained seed node is running.
		stopAndAwaitRemoval(1);
		stopAndAwaitRemoval(2);
		start(1);
		start(2);
		awaitUp(0, 1, 2);
		assertThat(this.page.locator("#quote")).hasText("", TEXT);
		assertThat(this.page.locator("#no-leader:visible")).hasCount(0, COUNT);
	}

	/** Tries each card but the rate limit, and expects answers from these members. */
	void tryCards(int... members) {
		// Locks and entities wait for the first leases.
		this.page.getByLabel("Name").fill("<b>a/b&");
		eventually(() -> {
			String answer = press("Count", "counter").get(0);
			assertThat(answer).contains("asked “<b>a/b&”");
			String counted = answer.replaceAll(".*”: ", "");
			int count = Integer.parseInt(counted.replaceAll(",.*", ""));
			assertThat(press("Count", "counter").get(0)).endsWith(counted.replaceFirst("\\d+", "" + (count + 1)));
		});

		// On a slow machine, a request may arrive after the release.
		eventually(() -> assertThat(fromEach(press("Take the lock", "lock"), members))
			.filteredOn((line) -> !line.endsWith("did not get the lock"))
			.singleElement(STRING)
			.contains("held the lock with token"));

		eventually(() -> assertThat(press("Read on all", "cache")).isEqualTo(press("Read on all", "cache")));
		List<String> cached = fromEach(press("Read on all", "cache"), members);
		assertThat(cached).allMatch((line) -> line.contains("loaded the value at"));
		assertThat(press("Evict", "cache")).singleElement(STRING).endsWith("evicted the value");
		eventually(() -> assertThat(Collections.disjoint(cached, press("Read on all", "cache"))).isTrue());

		this.page.locator("#symbol").fill("N" + members.length);
		this.page.locator("#symbol").press("Enter");
		assertThat(this.page.locator("#quote")).containsText("N" + members.length + " costs", PART);

		eventually(() -> assertThat(press("Gather", "gather")).singleElement(STRING).contains(lines(" → ", members)));
		String owners = String.join("|", lines(": succeeded", members));
		assertThat(this.page.locator("#runs li").first()).hasText(Pattern.compile(owners), TEXT);
		awaitWorkers(members);
	}

	/** Waits until a member is removed, and the other listeners have heard this last. */
	void awaitHeard(int subject, String... newestFirst) {
		awaitStatus(subject, "removed");
		IntStream.range(0, 3)
			.filter((member) -> member != subject)
			.forEach((member) -> eventually(
					() -> assertThat(heard(member, subject).allTextContents()).startsWith(newestFirst)));
	}

	void awaitUp(int... members) {
		IntStream.of(members).forEach((member) -> awaitStatus(member, "up"));
	}

	Locator tile(int member) {
		return this.page.locator("#replicas li[data-address='" + address(member) + "']");
	}

	String origin(int member) {
		return "http://localhost:" + httpPort(member);
	}

	private void stopAndAwaitRemoval(int member) {
		stop(member);
		awaitStatus(member, "removed");
	}

	private void awaitStatus(int member, String status) {
		assertThat(tile(member).locator(".fact")).containsText(address(member) + ": " + status, PART);
	}

	/** Returns the types of the member events that one member has heard about another. */
	private Locator heard(int member, int subject) {
		return tile(member).locator("tr:has-text('" + address(subject) + "') td:has-text('Member')");
	}

	/** Waits until each of the six workers runs once, and each member has its share. */
	private void awaitWorkers(int... members) {
		eventually(() -> {
			List<List<String>> workers = fromEach(this.page.locator("#workers li").allTextContents(), members).stream()
				.map((line) -> Pattern.compile("#\\d").matcher(line).results().map(MatchResult::group).toList())
				.toList();
			assertThat(workers).allSatisfy((ofMember) -> assertThat(ofMember).isNotEmpty());
			assertThat(workers.stream().flatMap(List::stream)).containsExactlyInAnyOrder("#0", "#1", "#2", "#3", "#4",
					"#5");
		});
	}

	/** Presses a button, and returns the lines of its card. */
	private List<String> press(String button, String card) {
		this.page
			.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button).setExact(button.equals("Count")))
			.click();
		Locator result = this.page.locator("#" + card + "-result");
		assertThat(result).not().containsText("Waiting for", PART);
		return result.locator("li").allTextContents();
	}

	/** Checks that each of these members has exactly one line, and returns the lines. */
	private List<String> fromEach(List<String> lines, int... members) {
		assertThat(lines).map((line) -> line.replaceAll(":? .*", "")).containsExactlyInAnyOrder(lines("", members));
		return lines;
	}

	private String[] lines(String suffix, int... members) {
		return IntStream.of(members).mapToObj((member) -> address(member) + suffix).sorted().toArray(String[]::new);
	}

	/** Returns the origin that the second member allows to send a request, or null. */
	private String preflight(String origin, String method, String path) {
		APIResponse response = this.page.request()
			.fetch(origin(1) + path,
					RequestOptions.create()
						.setMethod("OPTIONS")
						.setHeader("Origin", origin)
						.setHeader("Access-Control-Request-Method", method));
		return response.headers().get("access-control-allow-origin");
	}

	private void screenshot(String name) {
		Path file = Path.of("target", getClass().getSimpleName() + "-" + name + ".png");
		this.page.screenshot(new ScreenshotOptions().setPath(file).setFullPage(true));
	}

	private static void eventually(ThrowingRunnable assertion) {
		await().pollInSameThread().atMost(Patience.LIMIT).untilAsserted(assertion);
	}

}
