package io.clusterboot.sample;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.microsoft.playwright.options.RequestOptions;
import io.clusterboot.sample.ThreeNodeDemo.Node;
import io.clusterboot.system.Ports;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the page of {@link ThreeNodeDemo}, whose buttons stop and start the members.
 */
@Tag("slow")
class TourInOneJvmTests extends TourScenarios {

	private final List<Node> nodes = Stream.of("web", "web,pricing", "web,pricing")
		.map((roles) -> new Node(Ports.free(), Ports.free(), roles))
		.toList();

	private final ThreeNodeDemo demo = new ThreeNodeDemo(this.nodes);

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	@BeforeAll
	void startMembers() {
		this.nodes.forEach((node) -> this.contexts.add(this.demo.start(node)));
	}

	@AfterAll
	void stopMembers() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void onlyThePagesOfTheDemoCanStopAMember() {
		String first = "http://127.0.0.1:" + httpPort(0);
		String stop = first + "/demo/" + httpPort(2) + "/stop";
		assertThat(this.page.request().post(stop).status()).isEqualTo(403);
		assertThat(this.page.request().get(stop).status()).isEqualTo(404);
		// The second is the same origin for CORS, but not that of the page.
		for (String origin : List.of("http://localhost:1", first)) {
			assertThat(this.page.request().post(stop, from(origin)).status()).isEqualTo(403);
		}
		// No member has this address, so a command that is let through gets 404.
		String command = first + "/actuator/cluster/127.0.0.1:1";
		Map<String, String> leave = Map.of("operation", "leave");
		assertThat(this.page.request().post(command, from(first).setData(leave)).status()).isEqualTo(404);
		assertThat(this.page.request().post(command, from("http://localhost:1").setData(leave)).status())
			.isEqualTo(403);
	}

	@Override
	String address(int member) {
		return this.nodes.get(member).address();
	}

	@Override
	int httpPort(int member) {
		return this.nodes.get(member).httpPort();
	}

	@Override
	void stop(int member) {
		this.page.getByLabel("Stop " + address(member)).click();
	}

	@Override
	void start(int member) {
		this.page.getByLabel("Start " + address(member)).click();
		awaitUp(member);
		// The member is running, so this only returns its context.
		this.contexts.add(this.demo.start(this.nodes.get(member)));
	}

	private static RequestOptions from(String origin) {
		return RequestOptions.create().setHeader("Origin", origin);
	}

}
