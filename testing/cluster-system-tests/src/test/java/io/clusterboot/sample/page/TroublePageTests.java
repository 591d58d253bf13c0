package io.clusterboot.sample.page;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.Route.FulfillOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.options.ReducedMotion;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.GroupSettings;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.system.Chromium;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

/**
 * Tests in a browser what the page claims when something is wrong, what it warns of, and
 * that a phone can show it.
 */
@SpringBootTest(classes = { SampleApplication.class, ClusterPageTests.Fake.class },
		webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "clusterboot.enabled=false", "management.endpoint.cluster.access=unrestricted" })
@MockitoBean(types = TrafficController.class)
@DirtiesContext
@Tag("slow")
class TroublePageTests {

	private static final ContainsTextOptions PATIENTLY = new ContainsTextOptions().setTimeout(Patience.MILLIS);

	private static final Pattern ENDPOINT = Pattern.compile("/actuator/cluster(?!/dashboard)");

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	@Autowired
	private FakeCluster cluster;

	@MockitoBean
	private Ownership ownership;

	@LocalServerPort
	private int port;

	@BeforeEach
	void setUp() {
		given(this.ownership.owners()).willReturn(CompletableFuture.completedFuture(List.of()));
		this.cluster.reset();
		IntStream.rangeClosed(7001, 7003).forEach((member) -> this.cluster.put(member, MemberStatus.UP, "web"));
		this.cluster.publish();
	}

	@Test
	void claimsNoHealthWhileTheMemberIsFrozenAndSaysThatACommandMayStillTakeEffect() {
		Page page = open(1440);
		assertThat(page.locator("#verdict")).hasText("Nothing is wrong");
		assertThat(green(page)).isNotEmpty();
		Pages.ask(page, "drain", "127.0.0.1:7002");
		page.route(ENDPOINT, (route) -> {
			// A frozen process accepts requests, and never answers.
		});
		page.locator("#confirm").click();
		assertThat(page.locator("#verdict")).containsText("Unknown", PATIENTLY);
		assertThat(page).hasTitle("shop: state unknown");
		assertThat(page.locator(".fact:visible")).hasText(new String[] { "connection lost, retrying" });
		assertThat(page.locator(".card:visible:not([data-stale^='Out of date'])")).hasCount(0);
		assertThat(page.locator("#centre-agreement")).isHidden();
		assertThat(green(page)).isEmpty();
		assertThat(page.locator("#failure")).containsText("The command may still take effect", PATIENTLY);
		assertThat(page.locator("#confirm")).isFocused();
		page.locator("#cancel").click();
		Pages.assertAccessible(page);
		Pages.screenshot(page, "lost");
		page.unrouteAll();
		assertThat(page.locator("#verdict")).containsText("Nothing is wrong", PATIENTLY);
		assertThat(page).hasTitle("shop: 3 of 3 up");
		chromium.discardErrors();
	}

	@Test
	void verdictCountsEachPartOfThePage() {
		Page page = open(1440);
		Locator verdict = page.locator("#verdict");
		page.route("**/history", Route::abort);
		page.route("**/topics", (route) -> route.fulfill(new FulfillOptions().setBody("""
				{ "topics": [ { "name": "prices", "published": 1, "received": 1, "gaps": 0, "skipped": 0, "failed": 0,
				  "retainedBytes": 0, "laggingMembers": 0, "behindMillis": 5000 } ] }""")));
		page.route("**/services", (route) -> route.fulfill(new FulfillOptions().setBody("""
				{ "applications": [ { "name": "shop", "members": [] } ], "services": [ { "available": [], "waiting": [],
				  "unavailable": [], "handlers": [ { "name": "quote", "kind": "listener" } ] } ] }""")));
		this.cluster
			.show(this.cluster.publish().toBuilder().group(new Group(false, List.of(), null, Map.of())).build());
		page.reload();
		assertThat(verdict).hasText("Something is wrong: no majority of the votes, 1 handler has no available member, "
				+ "1 topic has a backlog, the page cannot read the history");
		assertThat(page.locator("#handlers")).containsText("No member has the role");
		assertThat(page.locator("#take-over")).isVisible();
		page.unrouteAll();
		this.cluster.show(this.cluster.publish().toBuilder().agreed(false).blockedBy(List.of("late")).build());
		assertThat(verdict).containsText("The cluster works, but the members do not agree yet", PATIENTLY);
		chromium.discardErrors();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			SEEDS,   7001 7002 7003, leave,   7002, false
			SEEDS,   7001 7002 7009, leave,   7002, true
			SEEDS,   7001 7002 7009, drain,   7003, false
			SEEDS,   7001 7002 7009, standby, 7002, false
			SEEDS,   7002 7001,      drain,   7002, false
			SEEDS,   7002 7001,      down,    7002, true
			WITNESS, 7001 7002,      down,    7001, false
			WITNESS, 7001 7009,      drain,   7001, true
			""")
	void warnsIfACommandEndsTheQuorum(QuorumMode mode, String seeds, String operation, int member, boolean warns) {
		ClusterState state = this.cluster.publish();
		List<NodeAddress> addresses = Stream.of(seeds.split(" ")).map(Integer::valueOf).map(this::address).toList();
		List<Voter> voters = addresses.stream()
			.map((seed) -> new Voter(seed, state.member(seed).isPresent() ? Voter.State.VOTES_HERE : Voter.State.SILENT,
					null, null))
			.toList();
		this.cluster.show(state.toBuilder()
			.group(new Group(true, voters, new GroupSettings(10, mode, addresses), Map.of()))
			.build());
		Page page = open(1440);
		Pages.ask(page, operation, "127.0.0.1:" + member);
		assertThat(page.locator("#warnings")).hasText(Pattern.compile(warns ? "no quorum.*Take over" : "^$"));
		assertThat(page.locator("#confirm")).hasText(warns ? "Confirm anyway" : "Confirm");
	}

	@Test
	void warnsWhileAMemberIsTheLastOneForItsWork() {
		this.cluster.put(7003, MemberStatus.UP, "web", "billing");
		this.cluster.metadata(7003, Map.of("clusterboot.application", "bank", "clusterboot.entities", "Account"));
		this.cluster.publish();
		own(new OwnedKey("<b>audit", false, address(7003), 17, Instant.EPOCH));
		Page page = open(390);
		Pages.ask(page, "standby", "127.0.0.1:7003");
		assertThat(page.locator("#warnings p")).containsText(new String[] {
				"last active member for the job or singleton <b>audit; the entity type Account; the role billing",
				"press Activate" });
		Pages.assertAccessible(page);
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-warning.png")));
		this.cluster.put(7004, MemberStatus.UP, "billing");
		this.cluster.metadata(7004, Map.of("clusterboot.application", "bank", "clusterboot.entities", "Account"));
		this.cluster.publish();
		assertThat(page.locator("#warnings")).isHidden();
	}

	@Test
	@Tag("long")
	void showsEachMemberReadablyOnAPhoneAndOnADesktop() {
		this.cluster.unreachable(7002);
		this.cluster.metadata(7003, Map.of(Member.STANDBY_KEY, "true"));
		this.cluster.publish();
		own(new OwnedKey("clusterboot.range/Worker/6/127.0.0.1:7001#w8metm028lc", true, address(7001), 17,
				Instant.EPOCH), new OwnedKey("x".repeat(200), true, address(7001), 18, Instant.EPOCH));
		Page page = open(390);
		assertThat(page.locator("#nodes .status")).hasText(new String[] { "UP", "?", "STBY" });
		assertThat(page.locator("#members .pill")).hasText(new String[] { "UP", "unreachable (UP)", "UP, standby" });
		assertThat(page.locator("#owners tbody th").first()).hasText("Worker, 6 ids");
		for (int count : List.of(3, 4, 7, 10, 25)) {
			IntStream.rangeClosed(7004, 7000 + count).forEach((member) -> this.cluster.put(member, MemberStatus.UP));
			this.cluster.publish();
			assertThat(page.locator("#nodes .address:not(:empty)")).hasCount(count);
			for (int width : List.of(1440, 390)) {
				page.setViewportSize(width, 844);
				Pages.screenshot(page, count + "-at-" + width);
				Pages.assertRingIsReadable(page);
				Pages.assertFitsItsWidth(page);
			}
		}
		Pages.assertAccessible(page);
	}

	/** Returns the visible elements that have the colour of a healthy part. */
	private static List<?> green(Page page) {
		return (List<?>) page.evaluate(
				"""
						() => [...document.querySelectorAll('body *')].filter((part) => {
							let grey = false;
							for (let outer = part; outer; outer = outer.parentElement) {
								grey ||= getComputedStyle(outer).filter === 'grayscale(1)';
							}
							return !grey && part.checkVisibility() && [getComputedStyle(part), getComputedStyle(part, '::before')]
								.some((style) => [style.color, style.fill, style.stroke, style.backgroundColor].includes('rgb(23, 112, 63)'));
						}).map((part) => part.outerHTML)""");
	}

	private void own(OwnedKey... keys) {
		given(this.ownership.owners()).willReturn(CompletableFuture.completedFuture(List.of(keys)));
	}

	private NodeAddress address(int member) {
		return FakeCluster.id(member).address();
	}

	private Page open(int width) {
		Page page = chromium
			.open(new NewContextOptions().setViewportSize(width, 844).setReducedMotion(ReducedMotion.REDUCE));
		page.navigate("http://localhost:" + this.port + "/actuator/cluster/dashboard");
		page.locator("#connection[data-state=live]").waitFor();
		return page;
	}

}
