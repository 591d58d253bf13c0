package io.clusterboot.sample;

import java.net.URI;

import io.clusterboot.system.ClusterProcess;
import io.clusterboot.system.Fleet;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the page of three processes of the sample, which signals stop and kill.
 */
@Tag("long")
@Tag("alone")
class TourInProcessesIT extends TourScenarios {

	private Fleet fleet;

	@BeforeAll
	void startMembers() {
		this.fleet = new Fleet(ClusterProcess.samples("tour", 3));
		this.fleet.node(0).with("--clusterboot.roles=web");
		this.fleet.nodes().forEach((node) -> node.with("--spring.profiles.active=tour").withSeeds(this.fleet.nodes()));
		this.fleet.startAndAgree();
	}

	@AfterAll
	void stopMembers() {
		this.fleet.close();
	}

	@Test
	void tourOutlivesTheCrashOfTheMemberThatServedIt() {
		assertThat(this.page.locator("#replicas button:visible")).hasCount(0);
		this.fleet.node(0).signal("KILL");
		awaitHeard(0, "MemberRemovedEvent", "MemberDownEvent", "MemberUnreachableEvent");
		tryCards(1, 2);
		start(0);
		awaitUp(0, 1, 2);
	}

	@Override
	String address(int member) {
		return this.fleet.node(member).address();
	}

	@Override
	int httpPort(int member) {
		return URI.create(this.fleet.node(member).url()).getPort();
	}

	@Override
	void stop(int member) {
		this.fleet.node(member).signal("TERM");
	}

	@Override
	void start(int member) {
		assertThat(this.fleet.node(member).awaitExit(Patience.LIMIT)).isPresent();
		this.fleet.node(member).start();
	}

}
