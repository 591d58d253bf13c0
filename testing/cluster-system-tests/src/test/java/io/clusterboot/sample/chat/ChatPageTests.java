package io.clusterboot.sample.chat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import com.microsoft.playwright.options.RequestOptions;
import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.system.Chromium;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the chat of the sample, which is the reference's example of server-sent events.
 */
@Tag("long")
class ChatPageTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final HasTextOptions SOON = new HasTextOptions().setTimeout((double) TIMEOUT.toMillis());

	@RegisterExtension
	static final Chromium chromium = new Chromium();

	private ConfigurableApplicationContext first;

	private ConfigurableApplicationContext second;

	@BeforeEach
	void start() {
		this.first = start("");
		this.second = start(this.first.getBean(Cluster.class).self().address().toString());
		await().atMost(TIMEOUT).until(() -> this.second.getBean(Cluster.class).state().members().size() == 2);
	}

	@AfterEach
	void stop() {
		chromium.closePage();
		this.second.close();
		this.first.close();
	}

	@Test
	void pagesOfTwoNodesShowEachOthersLinesAndDoNotDelayTheShutdown() {
		assertThat(this.first.getBean(DefaultClusterTopics.class).statistics()).as("topics before use").isEmpty();
		Page one = open(chromium.open(), this.first);
		Page two = open(one.context().newPage(), this.second);
		assertThat(post(one, "x".repeat(1001))).isEqualTo(400);
		assertThat(post(one, " ")).isEqualTo(400);
		send(one, "<b>hello</b>");
		assertThat(two.locator("#lines li")).hasText(new String[] { "<b>hello</b>" }, SOON);
		send(two, "Grüße");
		assertThat(one.locator("#lines li")).hasText(new String[] { "<b>hello</b>", "Grüße" }, SOON);
		one.setViewportSize(390, 740);
		send(two, "x".repeat(1000));
		assertThat(one.locator("#lines li").last()).hasText("x".repeat(1000), SOON);
		assertThat(one.evaluate("() => document.documentElement.scrollWidth")).isEqualTo(390);

		long start = System.nanoTime();
		this.second.close();
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(15));
		assertThat(two.locator("#status")).hasText("Not connected", SOON);
		chromium.closePage();
		chromium.discardErrors();
	}

	@Test
	void browserThatDoesNotReadDelaysNoOtherListener() throws IOException {
		// 20 MB, which is more than the buffers of a connection hold.
		int lines = 20_000;
		AtomicInteger received = new AtomicInteger();
		try (Socket stalled = new Socket()) {
			listen(stalled, this.second);
			chat(this.second).subscribe((line) -> received.incrementAndGet()).ready().join();
			for (int i = 1; i <= lines; i++) {
				chat(this.first).publish(new ChatLine("x".repeat(1000)));
				if (i % 2000 == 0) {
					int published = i;
					await().atMost(TIMEOUT).until(() -> received.get() == published);
				}
			}
		}
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(this.second.getBean(DefaultClusterTopics.class).statistics())
				.extracting(TopicStatistics::subscribers)
				.containsExactly(1));
	}

	private static void listen(Socket socket, ConfigurableApplicationContext node) throws IOException {
		socket.setReceiveBufferSize(1024);
		socket.setSoTimeout((int) TIMEOUT.toMillis());
		socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(node)));
		socket.getOutputStream()
			.write("GET /chat HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
		BufferedReader response = new BufferedReader(
				new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
		assertThat(response.lines().anyMatch(":ready"::equals)).isTrue();
	}

	private static Topic<ChatLine> chat(ConfigurableApplicationContext node) {
		return node.getBean(ClusterTopics.class).topic("chat", ChatLine.class);
	}

	private static ConfigurableApplicationContext start(String seedNodes) {
		return SpringApplication.run(SampleApplication.class, "--server.address=127.0.0.1", "--server.port=0",
				"--clusterboot.port=0", "--clusterboot.shutdown-delay=0s", "--clusterboot.seed-nodes=" + seedNodes);
	}

	private static int port(ConfigurableApplicationContext node) {
		return node.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	private static Page open(Page page, ConfigurableApplicationContext node) {
		page.navigate("http://localhost:" + port(node) + "/chat.html");
		assertThat(page.locator("#status")).hasText("Connected", SOON);
		return page;
	}

	private int post(Page page, String text) {
		RequestOptions body = RequestOptions.create().setData(Map.of("text", text));
		return page.request().post("http://127.0.0.1:" + port(this.first) + "/chat", body).status();
	}

	private static void send(Page page, String text) {
		page.locator("#text").fill(text);
		page.locator("#text").press("Enter");
	}

}
