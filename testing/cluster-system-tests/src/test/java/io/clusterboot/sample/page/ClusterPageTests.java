package io.clusterboot.sample.page;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.Voter;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.system.Chromium;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

/**
 * Tests the page in a browser, with a {@link FakeCluster} in the state that a test needs.
 */
@SpringBootTest(classes = { SampleApplication.class, ClusterPageTests.Fake.class },
		webEnvironment = WebEnvironment.RANDOM_PORT, properties = "clusterboot.enabled=false")
@DirtiesContext
@Tag("slow")
class ClusterPageTests {

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	@Autowired
	private FakeCluster cluster;

	@MockitoBean
	private TrafficController trafficController;

	@MockitoBean
	private Ownership ownership;

	@MockitoBean
	private ClusterJobs jobs;

	@MockitoBean
	private DefaultClusterTopics topics;

	@LocalServerPort
	private int port;

	@BeforeEach
	void setUp(@Autowired Fake application) {
		given(this.ownership.owners()).willReturn(CompletableFuture.completedFuture(List.of()));
		application.items = List.of();
		this.cluster.reset();
		this.cluster.put(7001, MemberStatus.UP, "web");
		this.cluster.put(7002, MemberStatus.UP, "web", "worker");
		this.cluster.put(7003, MemberStatus.UP, "worker");
	}

	@Test
	void showsWhyTheNodeIsNotInACluster() {
		Page page = open();
		assertThat(page.locator("#agreement")).hasText("not in a cluster");
		assertThat(page.locator("#verdict")).hasText("Something is wrong: this node is in no cluster");
		assertThat(page.locator("#blocked")).hasText("no seed node has answered");
		assertThat(page.locator("#leader")).hasText("no leader");
		assertThat(page.locator("#details")).containsText("not a member of a cluster");
		assertThat(nodes(page)).hasCount(0);
	}

	@Test
	void showsStatusRolesAndLeaderOnTheRing() {
		this.cluster.publish();
		Page page = open();
		assertThat(page).hasTitle("shop: 3 of 3 up");
		assertThat(nodes(page)).hasCount(3);
		assertThat(page.locator("#nodes [data-status=UP]")).hasCount(3);
		assertThat(page.locator("#nodes [data-leader]")).hasCount(1);
		assertThat(page.locator("#nodes [data-leader] .crown")).isVisible();
		assertThat(page.locator("#nodes [data-self] .address")).hasText("127.0.0.1:7001");
		assertThat(node(page, 7002).locator(".roles")).hasText("web · worker");
		assertThat(page.locator("#agreement")).hasText("agreed");
		assertThat(page.locator("#connection")).hasText("live");
		assertThat(page.locator("#blocked")).isHidden();
	}

	@Test
	void showsWhichMemberRunsASingletonAndHoldsALock() {
		this.cluster.publish();
		Instant since = Instant.parse("2026-01-02T03:04:05Z");
		given(this.ownership.owners()).willReturn(CompletableFuture
			.completedFuture(List.of(new OwnedKey("invoice", true, NodeAddress.parse("127.0.0.1:7002"), 18, since),
					new OwnedKey("report", false, NodeAddress.parse("127.0.0.1:7003"), 17, since))));
		Page page = open();
		assertThat(page.locator("#owners tbody tr")).hasCount(2);
		assertThat(page.locator("#owners tbody tr").first()).containsText("report");
		assertThat(page.locator("#owners tbody tr").first()).containsText("127.0.0.1:7003");
		assertThat(page.locator("#owners tbody tr").last()).containsText("lock");
		assertThat(page.locator("#no-owners")).isHidden();
	}

	@Test
	void showsTopicsOnlyIfThereAreSome() {
		this.cluster.publish();
		Page page = open();
		page.waitForResponse("**/topics", () -> assertThat(nodes(page)).hasCount(3));
		assertThat(page.locator("#topic-card")).isHidden();
		String markup = "<img src=x onerror=alert(1)>";
		given(this.topics.statistics())
			.willReturn(List.of(topic(markup, 0, 900), topic("prices", 2, 42_000), topic("x".repeat(200), 0, 0)));
		Locator rows = page.locator("#topics tbody tr");
		assertThat(rows.first().locator("> *"))
			.hasText(new String[] { markup, "1,000", "2,000", "3", "4", "5", "65,536", "0", "0 s" });
		assertThat(page.locator("#topics .bad")).hasText(new String[] { "2", "42 s" });
		assertThat(new AxeBuilder(page).include("#topic-card").analyze().getViolations()).isEmpty();
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-topics.png")).setFullPage(true));
	}

	@Test
	void showsTheReplicaReportAsText(@Autowired Fake application) {
		String markup = "cache:<img src=x onerror=alert(1)>";
		application.items = List.of(new LocalItem(markup, "It is stale.", "Set `a=b`"));
		this.cluster.publish();
		Page page = open();
		assertThat(page.locator("#report strong")).hasText(markup);
		assertThat(page.locator("#report p")).hasText(new String[] { "It is stale.", "Set a=b" });
		assertThat(page.locator("#verdict")).containsText("1 item is local to each member");
		assertThat(new AxeBuilder(page).include("#report-card").analyze().getViolations()).isEmpty();
	}

	@Test
	void replicaReportWithOnlyAHintSaysWhatItCannotSee(@Autowired Fake application) {
		application.items = List.of(new LocalItem("sse:a", "It is missed.", "Publish", true));
		this.cluster.publish();
		Page page = open();
		assertThat(page.locator("#report strong")).hasText("sse:a (hint)");
		assertThat(page.locator("#report-notes")).containsText("No item is open");
		assertThat(page.locator("#report-notes")).containsText("The report cannot see");
		assertThat(page.locator("#verdict")).not().containsText("local to each member");
	}

	private static TopicStatistics topic(String name, int laggingMembers, long behindMillis) {
		return new TopicStatistics(name, 1, 1000, 2000, 3, 4, 5, 65_536, laggingMembers,
				Duration.ofMillis(behindMillis));
	}

	@Test
	void showsThatTheNodeIsNoLongerInThePrimaryGroup() {
		this.cluster.publish();
		Page page = open();
		assertThat(page.locator("#group")).hasText("primary group");
		this.cluster.notPrimary();
		this.cluster.publish();
		this.cluster.record("primary-lost", "127.0.0.1:7001 is no longer in the primary group");
		assertThat(page.locator("#group")).hasText("not the primary group");
		assertThat(page.locator("#leader")).hasText("no leader");
		assertThat(page.locator("#events li").first()).containsText("no longer in the primary group");
		assertThat(page.locator("#verdict")).hasText("Something is wrong: no leader");
	}

	@Test
	void showsASplitAlthoughAllMembersAreUpAndAgree() {
		ClusterState state = this.cluster.publish();
		Page page = open();
		assertThat(page.locator("#seeds")).isHidden();
		Voter absent = new Voter(NodeAddress.parse("127.0.0.1:7008"), Voter.State.REFUSES, Instant.EPOCH, null);
		this.cluster.show(state.toBuilder().group(new Group(true, List.of(absent), null, Map.of())).build());
		assertThat(page.locator("#seeds")).hasText("1 seed node missing");
		assertThat(page.locator("#verdict")).hasText("The cluster works, but 1 seed node is missing");
		assertThat(page.locator("#absent")).hasText("The seed node 127.0.0.1:7008 refuses connections");
		assertThat(page.locator("#keys")).isHidden();
		this.cluster.show(state.toBuilder().expiredVoters(List.of(absent)).keysWait(true).build());
		assertThat(page.locator("#keys")).containsText(Pattern.compile("Jobs and locks wait.*7008.*take-over"));
		assertThat(page.locator("#group")).hasAttribute("data-state", "failed");
		assertThat(page.locator("#votes")).containsText("refuses connections, expired");
		assertThat(page).hasTitle("shop: jobs and locks wait, 1 seed node is missing");
		assertThat(page.locator("#verdict")).containsText("Something is wrong: jobs and locks wait");
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-split.png")).setFullPage(true));
		this.cluster.show(state.toBuilder().expiredVoters(List.of(absent)).build());
		assertThat(page.locator("#keys")).isHidden();
		assertThat(page.locator("#absent")).containsText("its vote has expired");
	}

	@Test
	void showsAConflictOfNamesAsText() {
		this.cluster.publish();
		NodeServices.of(this.cluster).problems().setNameConflicts(List.of("the job '<b>cleanup</b>'"));
		try {
			Page page = open();
			assertThat(page.locator("#verdict")).hasText("The cluster works, but 1 name stands for different code");
			assertThat(page.locator("#problems")).hasText("the job '<b>cleanup</b>'");
		}
		finally {
			NodeServices.of(this.cluster).problems().setNameConflicts(List.of());
		}
	}

	@Test
	void showsEachStatusInItsOwnColour() {
		this.cluster.put(7004, MemberStatus.JOINING);
		this.cluster.put(7005, MemberStatus.WEAKLY_UP);
		this.cluster.put(7006, MemberStatus.LEAVING);
		this.cluster.put(7007, MemberStatus.EXITING);
		this.cluster.put(7008, MemberStatus.DOWN);
		this.cluster.publish();
		Page page = open();
		assertThat(nodes(page)).hasCount(8);
		assertThat(node(page, 7004).locator(".status")).hasText("JOIN");
		assertThat(node(page, 7005).locator(".status")).hasText("WEAK");
		assertThat(node(page, 7006).locator(".status")).hasText("LEAVE");
		assertThat(node(page, 7007).locator(".status")).hasText("EXIT");
		assertThat(node(page, 7008).locator(".status")).hasText("DOWN");
		Object colours = page.evaluate("() => new Set([...document.querySelectorAll('#nodes .disc')]"
				+ ".map((disc) => getComputedStyle(disc).fill)).size");
		assertThat(colours).isEqualTo(6);
	}

	@Test
	void showsWhyAMemberIsUnreachable() {
		this.cluster.unreachable(7003);
		this.cluster.blockedBy("127.0.0.1:7003 is unreachable (CRASHED)");
		this.cluster.publish();
		Page page = open();
		assertThat(page.locator("#nodes [data-unreachable]")).hasCount(1);
		assertThat(node(page, 7003).locator(".warning")).hasText("unreachable");
		assertThat(page.locator("#agreement")).hasText("not agreed");
		assertThat(page.locator("#blocked")).hasText("127.0.0.1:7003 is unreachable (CRASHED)");
		assertThat(page.locator("#members tbody tr").nth(2))
			.containsText("no, its port refuses connections, reported by 127.0.0.1:7001");
		assertThat(page.locator("#count")).hasText("2 of 3 up");
		assertThat(page.locator("#verdict")).hasText("Something is wrong: 1 unreachable member");
	}

	@Test
	void showsChangesAndEventsWithoutReload() {
		this.cluster.publish();
		Page page = open();
		assertThat(nodes(page)).hasCount(3);
		page.evaluate("() => window.notReloaded = true");
		this.cluster.remove(7003);
		this.cluster.publish();
		this.cluster.record("removed", "127.0.0.1:7003 is REMOVED");
		assertThat(nodes(page)).hasCount(2);
		assertThat(page.locator("#members tbody tr")).hasCount(2);
		assertThat(page.locator("#events li").first()).containsText("127.0.0.1:7003 is REMOVED");
		assertThat(page.evaluate("() => window.notReloaded")).isEqualTo(true);
	}

	@Test
	void selectsMembersWithTheKeyboard() {
		this.cluster.publish();
		Page page = open();
		assertThat(nodes(page)).hasCount(3);
		node(page, 7001).focus();
		page.keyboard().press("ArrowRight");
		assertThat(node(page, 7002)).isFocused();
		assertThat(page.locator("#details")).containsText("127.0.0.1:7002");
		page.keyboard().press("Enter");
		this.cluster.put(7004, MemberStatus.JOINING);
		this.cluster.publish();
		assertThat(nodes(page)).hasCount(4);
		assertThat(node(page, 7002)).isFocused();
		assertThat(page.locator("#details")).containsText("127.0.0.1:7002");
		assertThat(page.locator("#details a")).hasAttribute("href", Pattern.compile("http://127\\.0\\.0\\.1:8002/"));
	}

	@Test
	void describesMembersInTheTableAndForScreenReaders() {
		this.cluster.publish();
		Page page = open();
		Locator rows = page.locator("#members tbody tr");
		assertThat(rows).hasCount(3);
		assertThat(rows.nth(0)).containsText("this member, leader, oldest");
		assertThat(rows.nth(1)).containsText("worker (leader)");
		assertThat(page.getByRole(AriaRole.TABLE, new Page.GetByRoleOptions().setName("Members").setExact(true)))
			.hasCount(1);
		assertThat(
				page.getByRole(AriaRole.LISTITEM,
						new Page.GetByRoleOptions()
							.setName(Pattern.compile("127\\.0\\.0\\.1:7001, up, this member, leader, .*"))))
			.hasCount(1);
	}

	@Test
	void followsTheColourSchemeOfTheSystemUntilTheButtonIsUsed() {
		this.cluster.publish();
		Page page = chromium.open(new NewContextOptions().setColorScheme(ColorScheme.DARK));
		page.navigate("http://localhost:" + this.port + "/actuator/cluster/dashboard");
		Locator body = page.locator("body");
		assertThat(body).hasCSS("background-color", "rgb(11, 16, 28)");
		page.locator("#theme").click();
		assertThat(body).hasCSS("background-color", "rgb(243, 245, 250)");
		page.reload();
		assertThat(body).hasCSS("background-color", "rgb(243, 245, 250)");
	}

	@Test
	void fitsANarrowScreen() {
		given(this.topics.statistics()).willReturn(List.of(topic("x".repeat(200), 0, 0)));
		this.cluster.publish();
		Page page = chromium.open(new NewContextOptions().setViewportSize(390, 844));
		page.navigate("http://localhost:" + this.port + "/actuator/cluster/dashboard");
		assertThat(nodes(page)).hasCount(3);
		assertThat(page.locator("#topics")).isVisible();
		Object overflow = page.evaluate("() => document.documentElement.scrollWidth - innerWidth");
		assertThat((Integer) overflow).isLessThanOrEqualTo(0);
	}

	@Test
	void offersNoCommandsIfTheEndpointIsReadOnly() {
		given(this.jobs.jobs()).willReturn(List.of(new JobStatus("report", "report", "", "fixed rate 1h",
				JobStatus.State.NO_OWNER, false, false, null, null, List.of())));
		this.cluster.publish();
		Page page = open();
		node(page, 7002).focus();
		assertThat(page.locator("#actions")).isHidden();
		assertThat(page.locator("#jobs button")).hasText(new String[] { "report" });
	}

	@Test
	@Tag("long")
	void redrawsOnlyWhatHasChangedAmongFiveHundredMembers() {
		IntStream.rangeClosed(7004, 7500).forEach((member) -> this.cluster.put(member, MemberStatus.UP, "web"));
		IntStream.range(0, 1000).forEach((number) -> this.cluster.record("up", "<b>entry</b> " + number));
		this.cluster.publish();
		Page page = open();
		assertThat(nodes(page)).hasCount(500);
		assertThat(page.locator("#events li").first()).containsText("<b>entry</b> 999");
		page.evaluate("() => document.querySelectorAll('#members tbody tr').forEach((row) => row.dataset.old = '')");
		this.cluster.unreachable(7100);
		this.cluster.publish();
		assertThat(page.locator("#members tr[data-old]")).hasCount(499);
		assertThat(page.locator("#nodes [tabindex='0']")).hasCount(1);
		System.out.println("measured: ms for a frame that selects one of 500 members: " + page.evaluate("""
				async () => {
					const start = performance.now();
					for (const node of [...document.querySelectorAll('.node')].slice(0, 60)) {
						node.focus();
						await new Promise(requestAnimationFrame);
					}
					return Math.round((performance.now() - start) / 60);
				}"""));
		page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/dashboard-500.png")));
	}

	@Test
	@DirtiesContext
	void showsAThousandHandlersOfFiftyMembersAsText() {
		String markup = "<img src=x onerror=alert(1)>" + "x".repeat(150);
		IntStream.rangeClosed(7004, 7052).forEach((member) -> this.cluster.put(member, MemberStatus.UP));
		this.cluster.put(7001, MemberStatus.UP, "lighthouse");
		this.cluster.metadata(7002, Map.of("clusterboot.application", markup));
		this.cluster.unreachable(7002);
		this.cluster.publish();
		List<Offer> many = new ArrayList<>();
		IntStream.range(0, 1000).forEach((number) -> many.add(new Offer(Offer.Kind.HANDLER, "Orders.m" + number, "")));
		Offers offers = this.cluster.services().offers();
		offers.onAnnounced(FakeCluster.id(7001),
				IntStream.rangeClosed(7002, 7052)
					.boxed()
					.collect(Collectors.toMap(FakeCluster::id, (member) -> (member == 7002) ? "one" : "many")));
		offers.onList(FakeCluster.id(7003), new Offers.Listed("many", new OfferList(many)));
		offers.onList(FakeCluster.id(7002),
				new Offers.Listed("one", new OfferList(List.of(new Offer(Offer.Kind.POOL, "z" + markup, "4")))));
		Page page = open();
		Locator rows = page.locator("#handlers tbody tr");
		assertThat(rows).hasCount(100);
		assertThat(rows.first().locator("> *"))
			.hasText(new String[] { "z" + markup, "pool", markup, "0 of 1", "127.0.0.1:7002 unreachable" });
		assertThat(page.locator("#more-handlers")).containsText("100 of 1,001");
		assertThat(page.locator("#applications tbody th")).hasText(new String[] { markup, "lighthouse", "shop" });
		assertThat(page.locator("#members td:nth-child(2)"))
			.containsText(new String[] { "lighthouse", markup, "shop" });
		assertThat(page.locator("#applications")).containsText("127.0.0.1:7001 handlers unknown");
		page.locator("#service-card")
			.screenshot(new Locator.ScreenshotOptions().setPath(Path.of("target/dashboard-handlers.png")));

		page.getByLabel("Filter the handlers").fill("M999");
		assertThat(rows).containsText("50 of 50");
		rows.getByText("50 members").click();
		assertThat(rows.getByText("127.0.0.1:7052")).isVisible();
		assertThat(new AxeBuilder(page).include("#service-card").analyze().getViolations()).isEmpty();
		page.setViewportSize(390, 844);
		assertThat((Integer) page.evaluate("() => document.documentElement.scrollWidth - innerWidth")).isNotPositive();
	}

	@Test
	void keepsTheHistoryInItsCardBelowTheMetadataOfTheApplication() {
		this.cluster.metadata(7001, Map.of("clusterboot.jobs", "5f3a", "note", "many words ".repeat(60)));
		IntStream.range(0, 30).forEach((number) -> this.cluster.record("up", "entry " + number));
		this.cluster.publish();
		Page page = open();
		assertThat(page.locator("#events li")).hasCount(30);
		assertThat(page.locator("#details")).containsText("many words");
		assertThat(page.locator("#details")).not().containsText("5f3a");
		assertThat(page.locator(".events").evaluate("(card) => card.scrollHeight - card.clientHeight")).isEqualTo(0);
	}

	@Test
	void keepsLinesOutOfTheTextInTheRing() {
		this.cluster.put(7004, MemberStatus.UP);
		this.cluster.publish();
		Page page = open();
		Locator.ScreenshotOptions still = new Locator.ScreenshotOptions().setAnimations(ScreenshotAnimations.DISABLED);
		byte[] withLines = page.locator("#centre-number").screenshot(still);
		page.locator("#links").evaluate("(links) => links.replaceChildren()");
		assertThat(page.locator("#centre-number").screenshot(still)).isEqualTo(withLines);
	}

	@Test
	void sampleListsTheMembersInOtherProcesses() {
		this.cluster.unreachable(7003);
		this.cluster.publish();
		Page page = chromium.open();
		page.navigate("http://localhost:" + this.port + "/");
		assertThat(page.locator("#replicas span")).hasText(
				new String[] { "127.0.0.1:7001: up, leader", "127.0.0.1:7002: up", "127.0.0.1:7003: unreachable" });
		this.cluster.remove(7003);
		this.cluster.publish();
		assertThat(page.locator("#replicas li")).hasCount(2);
		// The page asks for the demo, the tour and the job, which this node lacks.
		chromium.closePage();
		chromium.discardErrors();
	}

	private Page open() {
		Page page = chromium.open();
		page.navigate("http://localhost:" + this.port + "/actuator/cluster/dashboard");
		assertThat(page.locator("#connection")).hasText("live");
		return page;
	}

	private static Locator nodes(Page page) {
		return page.locator("#nodes .node:not([data-gone])");
	}

	private static Locator node(Page page, int nodePort) {
		return page.locator("#nodes .node[data-id^='127.0.0.1:" + nodePort + "#']");
	}

	static class Fake {

		volatile List<LocalItem> items = List.of();

		@Bean
		FakeCluster cluster() {
			return new FakeCluster();
		}

		@Bean
		ReplicaReporter reporter(ConfigurableListableBeanFactory beans) {
			return new ReplicaReporter(beans, List.of(), () -> List.of((application) -> this.items));
		}

	}

}
