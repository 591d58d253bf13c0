package io.clusterboot.internal.spring.membership.address;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link OwnSeedSearch}.
 */
@ExtendWith(OutputCaptureExtension.class)
class OwnSeedSearchTests {

	private static final NodeAddress OPEN = NodeAddress.parse("10.0.0.1:7946");

	private final FakeMachine machine = new FakeMachine("10.0.0.1", "172.18.0.3", "fd00::1").resolve("a", "10.0.0.1")
		.resolve("a.example.org", "10.0.0.1")
		.resolve("b", "10.0.0.2")
		.resolve("overlay", "172.18.0.3")
		.resolve("both", "172.18.0.3 10.0.0.1")
		.resolve("dual", "fd00::99 10.0.0.1")
		.resolve("six", "fd00::1")
		.resolve("debian", "127.0.1.1")
		.resolve("localhost.localdomain", "127.0.0.1")
		.resolve("scaled", "10.0.0.2 10.0.0.1")
		.resolve("others", "10.0.0.2 10.0.0.3");

	private final OwnSeedSearch search = new OwnSeedSearch(this.machine);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# usual host | seed nodes               | bind host  | own host     | listens on
			10.0.0.1     | b a missing              |            | a            | 10.0.0.1
			10.0.0.1     | 10.0.0.2 10.0.0.3 a      |            | a            | 10.0.0.1
			10.0.0.1     | b overlay                |            | overlay      | 172.18.0.3
			10.0.0.1     | b 172.18.0.3             |            | 172.18.0.3   | 172.18.0.3
			10.0.0.1     | b both                   |            | both         | 172.18.0.3 10.0.0.1
			10.0.0.1     | b dual                   |            | dual         | 10.0.0.1
			10.0.0.1     | b six                    |            | six          | fd00::1
			10.0.0.1     | b debian                 |            | debian       | 10.0.0.1 127.0.1.1
			127.0.0.1    | debian debian:7947       |            | debian       | 127.0.1.1
			127.0.0.1    | localhost localhost:7947 |            | localhost    | 127.0.0.1
			127.0.0.1    | [::1]                    |            | ::1          | ::1
			10.0.0.1     | localhost a:7947         |            | localhost    | 127.0.0.1
			# several entries lead to the member, which takes one
			10.0.0.1     | a.example.org a b        |            | a            | 10.0.0.1
			10.0.0.1     | 172.18.0.3 a b           |            | a            | 10.0.0.1
			# the bind host distinguishes processes of one machine
			10.0.0.1     | a overlay                | 172.18.0.3 | overlay      | 172.18.0.3
			127.0.0.1    | 127.0.0.2 127.0.0.3      | 127.0.0.3  | 127.0.0.3    | 127.0.0.3
			10.0.0.1     | a b                      | 0.0.0.0    | a            | 10.0.0.1
			10.0.0.1     | debian b                 | 10.0.0.1   | debian       | 10.0.0.1 127.0.1.1
			""")
	void takesTheEntryThatLeadsToThisNode(String usual, String seeds, String bindHost, String host, String listenOn,
			CapturedOutput output) {
		assertThat(this.search.find(new NodeAddress(usual, 7946), FakeMachine.seeds(seeds), bindHost, (name) -> true))
			.isEqualTo(new OwnAddress(new NodeAddress(host, 7946), FakeMachine.addresses(listenOn)));
		assertThat(output).doesNotContain("does not vote");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# usual host | seed nodes              | bind host  | warning
			10.0.0.1     | b missing others        |            |
			10.0.0.1     | a:7947 b                |            |
			10.0.0.1     | a b                     | 172.18.0.3 |
			10.0.0.1     | a b                     | 127.0.0.1  |
			10.0.0.1     | debian b                | 172.18.0.3 |
			127.0.0.1    | 127.0.0.2 127.0.0.3     |            |
			10.0.0.1     | 127.0.0.1 10.0.0.2      |            | other machines do not reach it there
			10.0.0.1     | localhost.localdomain b |            | other machines do not reach it there
			10.0.0.1     | scaled b                |            | clusterboot.contact-points.dns-name=scaled
			10.0.0.1     | overlay six             |            | Choose one with clusterboot.host
			""")
	void keepsItsUsualAddressOtherwise(String usual, String seeds, String bindHost, String warning,
			CapturedOutput output) {
		NodeAddress fallback = new NodeAddress(usual, 7946);
		assertThat(this.search.find(fallback, FakeMachine.seeds(seeds), bindHost, (name) -> true))
			.isEqualTo(new OwnAddress(fallback));
		if (warning != null) {
			assertThat(output).contains("This node does not vote as the seed node", warning);
		}
		else {
			assertThat(output).doesNotContain("does not vote");
		}
	}

	@Test
	void aNodeThatIsListedUnderItsUsualAddressKeepsItWithoutALookup() {
		assertThat(find("a 10.0.0.1 b")).isEqualTo(OPEN);
		assertThat(this.machine.lookups).isEmpty();
	}

	@Test
	void aListOfOnlyANameWithSeveralMachinesFailsTheStart() {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> find("scaled"))
			.withMessageContainingAll("clusterboot.seed-nodes", "[10.0.0.1, 10.0.0.2]",
					"clusterboot.contact-points.dns-name=scaled");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a b", "debian b", "debian missing" })
	void aSeedNodeOfSeveralMachinesDoesNotStartOnLoopback(String seeds) {
		assertThatExceptionOfType(LoopbackSeedException.class).isThrownBy(() -> this.search
			.find(NodeAddress.parse("127.0.0.1:7946"), FakeMachine.seeds(seeds), null, (name) -> true));
	}

	@Test
	void keepsTheAddressThatItsCertificateNames(CapturedOutput output) {
		assertThat(this.search.find(OPEN, FakeMachine.seeds("a b"), null, "10.0.0.1"::equals).address())
			.isEqualTo(OPEN);
		assertThat(output).contains("seed node a:7946: the certificate of this member does not name that host");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "10.0.0.9" })
	@Tag("slow")
	@Tag("patient")
	void waitsUntilTheNameOfTheMachineLeadsToIt(String outdated) {
		this.machine.named("shop-0.nodes.prod.svc").resolve("shop-0.nodes", outdated);
		CompletableFuture<NodeAddress> found = CompletableFuture.supplyAsync(() -> find("shop-1.nodes shop-0.nodes"));
		await().until(() -> Collections.frequency(this.machine.lookups, "shop-0.nodes") > 1);
		this.machine.resolve("shop-0.nodes", "10.0.0.1");
		assertThat(found).succeedsWithin(Patience.LIMIT).hasToString("shop-0.nodes:7946");
	}

	@Test
	void theNameOfTheMachineAloneGivesNoVote(CapturedOutput output) {
		this.machine.named("b");
		OwnSeedSearch impatient = new OwnSeedSearch(this.machine, Duration.ZERO);
		assertThat(impatient.find(OPEN, FakeMachine.seeds("b"), null, (name) -> true).address()).isEqualTo(OPEN);
		assertThat(output).contains("seed node b:7946: it is the name of this machine, but does not lead");
	}

	@Test
	void doesNotWaitForTheSameNameInAnotherDomain(CapturedOutput output) {
		this.machine.named("shop-0.nodes.test.svc");
		assertThat(find("shop-0.nodes.prod.svc")).isEqualTo(OPEN);
		assertThat(output).doesNotContain("Waiting");
	}

	private NodeAddress find(String seeds) {
		return this.search.find(OPEN, FakeMachine.seeds(seeds), null, (name) -> true).address();
	}

}
