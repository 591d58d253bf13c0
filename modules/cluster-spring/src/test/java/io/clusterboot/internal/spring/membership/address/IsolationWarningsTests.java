package io.clusterboot.internal.spring.membership.address;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link IsolationWarnings}.
 */
@ExtendWith(OutputCaptureExtension.class)
class IsolationWarningsTests {

	private final FakeMachine machine = new FakeMachine("10.0.0.1").resolve("debian", "127.0.1.1")
		.resolve("b", "10.0.0.2");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# host    | bind host | seed nodes         | warns
			127.0.0.1 | ''        | 10.0.0.2           | true
			127.0.0.1 | 0.0.0.0   | b                  | true
			127.0.0.1 | ''        | missing            | true
			debian    | ''        | debian b           | true
			debian    | 10.0.0.1  | debian b           | false
			debian    | ''        | debian debian:7947 | false
			127.0.0.1 | ''        | localhost:7947     | false
			10.0.0.1  | 127.0.0.1 | b                  | false
			""")
	void warnsAboutALoopbackNodeWithRemoteSeedNodes(String host, String bindHost, String seeds, boolean warns,
			CapturedOutput output) {
		ClusterSettings settings = settings(host, seeds).bindHost(bindHost).build();
		new IsolationWarnings(settings, this.machine, false).checkAddress();
		assertThat(output.getAll().contains("Other machines cannot reach this member")).isEqualTo(warns);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# deployed | host      | seed nodes               | members | warns
			true       | 127.0.0.1 |                          | 1       | true
			true       | localhost | localhost localhost:7947 | 1       | true
			true       | 10.0.0.1  |                          | 1       | true
			true       | localhost | localhost localhost:7947 | 2       | false
			true       | 10.0.0.1  | 10.0.0.1 b               | 1       | false
			false      | 127.0.0.1 |                          | 1       | false
			""")
	void warnsAboutANodeThatItsReplicasCannotFind(boolean deployed, String host, String seeds, int members,
			boolean warns, CapturedOutput output) {
		new IsolationWarnings(settings(host, seeds).build(), this.machine, deployed).checkAlone(members);
		assertThat(output.getAll().contains("This node is alone in a container")).isEqualTo(warns);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# seed nodes             | property                    | then    | warns
			localhost localhost:7947 | clusterboot.name            | join    | never
			localhost localhost:7947 | clusterboot.name            | close   | never
			localhost localhost:7947 | clusterboot.name            | nothing | later
			localhost localhost:7947 | clusterboot.security.secret | join    | at once
			localhost localhost:7947 | K_SERVICE                   | join    | at once
			localhost b:7947         | clusterboot.name            | join    | at once
			localhost                | clusterboot.name            | join    | at once
			                         | clusterboot.name            | join    | at once
			""")
	void theFirstNodeInAContainerWaitsForOthersThatItExpectsThere(String seeds, String property, String then,
			String warns, CapturedOutput output) {
		List<Runnable> delayed = new ArrayList<>();
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.setEnvironment(new MockEnvironment().withProperty(property, "set"));
			new IsolationWarnings(settings("localhost", seeds).build(), this.machine, true).watchMembers(context,
					delayed::add);
			context.refresh();
			context.publishEvent(memberUp(1));
			assertThat(output.getAll().contains("This node is alone")).isEqualTo(warns.equals("at once"));
			assertThat(output.getAll().contains("All seed nodes are on loopback")).isEqualTo(!warns.equals("at once"));
			if (then.equals("join")) {
				context.publishEvent(memberUp(2));
			}
			if (!then.equals("close")) {
				delayed.forEach(Runnable::run);
				delayed.clear();
			}
		}
		delayed.forEach(Runnable::run);
		assertThat(output.getAll().contains("This node is alone")).isEqualTo(!warns.equals("never"));
	}

	private static MemberUpEvent memberUp(int count) {
		List<Member> members = IntStream.range(0, count)
			.mapToObj((i) -> Member.builder(new NodeId(new NodeAddress("localhost", 7946 + i), 1)).build())
			.toList();
		return new MemberUpEvent(members.get(count - 1), null,
				ClusterState.builder("shop", members.get(0).id()).members(members).build());
	}

	@Test
	void doesNotClaimThatEachReplicaRunsEachJobIfOnlyTheWitnessVotes(CapturedOutput output) {
		ClusterSettings.Builder settings = settings("127.0.0.1", null)
			.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).build());
		new IsolationWarnings(settings.build(), this.machine, true).checkAlone(1);
		assertThat(output).as("the member has warned when it formed its group").doesNotContain("This node is alone");
		new IsolationWarnings(settings.contactPoints(List.of(List::of)).build(), this.machine, true).checkAlone(1);
		assertThat(output).contains("They wait for the one that holds the witness").doesNotContain("runs each job");
	}

	@Test
	void warnsIfTheOnlySeedNodeIsAHostNameThatReplicasMayShare(CapturedOutput output) {
		ClusterSettings settings = settings("shop", "shop").build();
		new IsolationWarnings(settings, this.machine, true).checkAlone(1);
		assertThat(output).doesNotContain("The only seed node");
		new IsolationWarnings(settings, this.machine.named("shop"), true).checkAlone(1);
		assertThat(output).contains("The only seed node shop:7946 is the host name of this container");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# seed nodes             | properties           | level
			localhost localhost:7947 | security.secret      | WARN
			localhost localhost:7947 | security.secret host | INFO
			localhost localhost:7947 | name                 | INFO
			localhost b              | security.secret      | ''
			""")
	void namesSeedNodesOnLoopbackOnAPlainMachine(String seeds, String properties, String level, CapturedOutput output) {
		MockEnvironment environment = new MockEnvironment();
		List.of(properties.split(" ")).forEach((name) -> environment.setProperty("clusterboot." + name, "set"));
		ClusterSettings settings = settings("localhost", seeds).build();
		new IsolationWarnings(settings, this.machine, false).checkSeedNodes(environment);
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains("All seed nodes are on loopback"))
			.hasSize(level.isEmpty() ? 0 : 1)
			.allMatch((line) -> line.contains(level) && line.contains("jdbc=true"));
	}

	@Test
	void detectsPlatformsUnlessTheApplicationDeclaresThatThereIsNone() {
		MockEnvironment environment = new MockEnvironment().withProperty("K_SERVICE", "shop");
		assertThat(IsolationWarnings.isDeployed(environment)).isTrue();
		assertThat(IsolationWarnings.isDeployed(environment.withProperty("spring.main.cloud-platform", "none")))
			.isFalse();
		assertThat(IsolationWarnings.isDeployed(new MockEnvironment().withProperty("DYNO", "web.1"))).isTrue();
	}

	private static ClusterSettings.Builder settings(String host, String seeds) {
		return ClusterSettings.builder()
			.address(new NodeAddress(host, 7946))
			.seedNodes((seeds != null) ? FakeMachine.seeds(seeds) : List.of());
	}

}
