package io.clusterboot.sample.page;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import io.clusterboot.Cluster;
import io.clusterboot.HistoryEntry;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.system.Chromium;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Follows an operator through the page of a real cluster, which has a failing job, Spring
 * Security, a management port and, for a while, 25 members.
 */
@Tag("long")
class SecuredPageTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/** The default of Playwright. */
	private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(5);

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	/** Members without an application, which cost little. */
	private final List<ClusterRuntime> others = new ArrayList<>();

	@AfterEach
	void close() {
		PlaywrightAssertions.setDefaultAssertionTimeout((double) USUAL_TIMEOUT.toMillis());
		chromium.closePage();
		this.others.parallelStream().forEach(ClusterRuntime::close);
		this.applications.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void anOperatorLogsInHandlesAFailingJobAndTakesOverFromTheSeedNode() {
		PlaywrightAssertions.setDefaultAssertionTimeout((double) TIMEOUT.toMillis());
		Cluster seed = start("--spring.main.web-application-type=none", "--clusterboot.seed-nodes=");
		String address = seed.self().address().toString();
		Cluster secured = start("--spring.main.sources=" + Login.class.getName(), "--management.server.port=0",
				"--clusterboot.seed-nodes=" + address, "--clusterboot.roles=web");
		Page page = logIn(this.applications.get(1).getEnvironment().getProperty("local.management.port"));
		assertThat(page.locator("#handlers tr:has-text('Pricing.quote') td"))
			.containsText(new String[] { "1 of 1", address });
		explainsAddresses(page, seed.self().address());
		recordsCommandsAndKeepsTheFocus(page, seed, secured.self().address());
		showsTwentyFiveMembers(page, seed.self().address());
		warnsAndOffersTheRemedy(page, address, secured);

		page.context().clearCookies();
		assertThat(page.locator("#verdict")).containsText(Pattern.compile("Unknown.*Reload the page to log in"));
		chromium.closePage();
		chromium.discardErrors();
	}

	private static Page logIn(String port) {
		Page page = chromium
			.open(new NewContextOptions().setViewportSize(1440, 1000).setReducedMotion(ReducedMotion.REDUCE));
		page.setDefaultTimeout((double) TIMEOUT.toMillis());
		page.navigate("http://localhost:" + port + "/actuator/cluster/dashboard/");
		page.getByLabel("Username").fill("ann");
		page.getByLabel("Password").fill("secret");
		page.keyboard().press("Enter");
		assertThat(page.locator("#connection")).hasText("live");
		return page;
	}

	private static void explainsAddresses(Page page, NodeAddress member) {
		page.getByLabel("Address").fill("localhost:" + member.port());
		page.keyboard().press("Enter");
		assertThat(page.locator("#answer")).containsText(member + " is a member");
		for (String invalid : List.of("a/b:1", "localhost:99999", "localhost")) {
			page.getByLabel("Address").fill(invalid);
			page.keyboard().press("Enter");
			assertThat(page.locator("#answer")).containsText("'" + invalid + "' is not an address. Enter a host");
		}
	}

	private static void recordsCommandsAndKeepsTheFocus(Page page, Cluster seed, NodeAddress asked) {
		Locator job = page.locator("#jobs tr:has-text('invoices')");
		assertThat(job).containsText("idle");
		confirm(page, "Run invoices");
		assertThat(job).containsText("IllegalStateException: No paper");
		assertThat(page.locator("#verdict")).hasText("Something is wrong: 1 job needs attention");
		confirm(page, "Pause member-report");
		assertThat(button(page, "Resume member-report")).isFocused();
		confirm(page, "Resume member-report");
		assertThat(button(page, "Pause member-report")).isFocused();
		confirm(page, "Move invoices");
		assertThat(page.locator("#owners tr:has-text('invoices')")).containsText(asked.toString());
		assertThat(button(page, "Move invoices")).isFocused();
		String[] commands = Stream
			.of("'invoices' was asked to move", "Job 'member-report' was resumed", "Job 'member-report' was paused",
					"Job 'invoices' was started")
			.map((command) -> command + " by a command at " + asked)
			.toArray(String[]::new);
		assertThat(page.locator("#events .text")).containsText(commands);
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(seed.history()).extracting(HistoryEntry::message).contains(commands));
	}

	private void showsTwentyFiveMembers(Page page, NodeAddress seed) {
		while (this.others.size() < 23) {
			ClusterRuntime other = new ClusterRuntime(
					ClusterSettings.builder().name("shop").address(seed.withPort(0)).seedNodes(List.of(seed)).build(),
					new GrpcTransport(null, (server) -> {
					}, (channel) -> {
					}), null);
			this.others.add(other);
			other.bind();
			other.join();
		}
		assertThat(page.locator("#count")).hasText("25 of 25 up");
		for (int width : List.of(390, 1440)) {
			page.setViewportSize(width, 1000);
			Pages.screenshot(page, "secured-at-" + width);
			Pages.assertRingIsReadable(page);
			Pages.assertFitsItsWidth(page);
		}
		this.others.stream().map(ClusterRuntime::leave).toList().forEach(CompletableFuture::join);
		assertThat(page.locator("#count")).hasText("2 of 2 up");
	}

	private static void warnsAndOffersTheRemedy(Page page, String seed, Cluster remaining) {
		Pages.ask(page, "standby", seed);
		assertThat(page.locator("#warnings")).containsText("the handler Pricing.quote(String); the role pricing");
		page.locator("#cancel").click();
		page.locator("#actions [value=leave]").click();
		assertThat(page.locator("#warnings")).containsText("All jobs, locks and entities of the cluster will stop");
		page.locator("#confirm").click();
		assertThat(page.locator("#count")).hasText("1 of 1 up");
		// A take-over counts only when the leases of the former leader have ended.
		assertThat(page.locator("#verdict")).containsText("2 jobs are without an owner");
		Pages.screenshot(page, "take-over");
		page.locator("#take-over").click();
		assertThat(page.locator("#warnings")).containsText("on two members at once");
		page.locator("#confirm").click();
		assertThat(page.locator("#remedy")).isHidden();
		assertThat(page.locator("#events")).containsText("was asked to take over");
		assertThat(page.locator("#owners tr:has-text('member-report')"))
			.containsText(remaining.self().address().toString());
		assertThat(page.locator("#events")).containsText("The former owner did not hand it over");
		assertThat(remaining.history()).extracting(HistoryEntry::message)
			.noneMatch((message) -> message.contains("crashed"));
	}

	private static void confirm(Page page, String command) {
		button(page, command).press("Enter");
		page.locator("#confirm").press("Enter");
		assertThat(page.locator("#confirmation")).isHidden();
	}

	private static Locator button(Page page, String label) {
		return page.locator("button[aria-label='" + label + "']");
	}

	private Cluster start(String... arguments) {
		List<String> all = new ArrayList<>(
				List.of("--server.port=0", "--clusterboot.port=0", "--clusterboot.host=127.0.0.1",
						"--clusterboot.shutdown-delay=0", "--clusterboot.replica-report.accepted=sse:*,http-sessions",
						"--management.endpoint.cluster.access=unrestricted",
						"--management.endpoint.cluster.show-values=when-authorized"));
		all.addAll(List.of(arguments));
		ConfigurableApplicationContext application = new SpringApplicationBuilder(SampleApplication.class,
				Invoices.class)
			.run(all.toArray(String[]::new));
		this.applications.add(application);
		return application.getBean(Cluster.class);
	}

	static class Invoices {

		@Scheduled(cron = "0 0 2 29 2 *")
		@OnOneMember("invoices")
		void send() {
			throw new IllegalStateException("No paper");
		}

	}

	/** Has no stereotype, which keeps it out of the samples that scan this package. */
	@EnableWebSecurity
	static class Login {

		@Bean
		SecurityFilterChain requests(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.formLogin(Customizer.withDefaults())
				.build();
		}

		/** Registers the filters as the starter does. */
		@Bean
		DelegatingFilterProxyRegistrationBean securityFilterChainRegistration() {
			DelegatingFilterProxyRegistrationBean registration = new DelegatingFilterProxyRegistrationBean(
					"springSecurityFilterChain");
			registration.setOrder(-100);
			return registration;
		}

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager(User.withUsername("ann").password("{noop}secret").build());
		}

	}

}
