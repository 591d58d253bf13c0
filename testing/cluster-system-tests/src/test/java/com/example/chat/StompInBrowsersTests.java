package com.example.chat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import io.clusterboot.Cluster;
import io.clusterboot.system.Chromium;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/**
 * Tests STOMP messages between two Chromium processes that are connected to different
 * members.
 */
@Tag("long")
class StompInBrowsersTests {

	private static final HasTextOptions SOON = new HasTextOptions()
		.setTimeout((double) Duration.ofSeconds(30).toMillis());

	@RegisterExtension
	static final Chromium browserOfAnn = new Chromium();

	@RegisterExtension
	static final Chromium browserOfBob = new Chromium();

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		browserOfAnn.closePage();
		browserOfBob.closePage();
		this.nodes.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void browsersOnDifferentMembersSeeEachOthersMessages() {
		ConfigurableApplicationContext first = start("");
		ConfigurableApplicationContext second = start(first.getBean(Cluster.class).self().address().toString());
		Page ann = open(browserOfAnn, first, "ann");
		Page bob = open(browserOfBob, second, "bob");

		send(ann, "/app/say", "Grüße 👋");
		assertLines(bob, "ann: Grüße 👋");
		send(bob, "/app/whisper/ann", "only for Ann");
		send(bob, "/topic/room", "without a controller");
		assertLines(ann, "ann: Grüße 👋", "only for Ann", "without a controller");
		send(ann, "/app/say", "bye");
		assertLines(ann, "ann: Grüße 👋", "only for Ann", "without a controller", "ann: bye");
		assertLines(bob, "ann: Grüße 👋", "without a controller", "ann: bye");
	}

	private ConfigurableApplicationContext start(String seedNodes) {
		ConfigurableApplicationContext node = SpringApplication.run(ChatApplication.class,
				"--spring.config.location=classpath:com/example/chat/application.yml",
				"--spring.web.resources.static-locations=classpath:com/example/chat/static/",
				"--server.address=127.0.0.1", "--server.port=0", "--clusterboot.port=0",
				"--clusterboot.shutdown-delay=0s", "--clusterboot.seed-nodes=" + seedNodes);
		this.nodes.add(node);
		return node;
	}

	private static Page open(Chromium browser, ConfigurableApplicationContext node, String user) {
		Page page = browser.open();
		page.navigate("http://localhost:" + node.getEnvironment().getProperty("local.server.port") + "/?" + user);
		assertThat(page.locator("#status")).hasText("Subscribed", SOON);
		return page;
	}

	private static void send(Page page, String destination, String text) {
		page.locator("#destination").fill(destination);
		page.locator("#text").fill(text);
		page.locator("#text").press("Enter");
	}

	private static void assertLines(Page page, String... lines) {
		assertThat(page.locator("li")).hasText(lines, SOON);
	}

}
