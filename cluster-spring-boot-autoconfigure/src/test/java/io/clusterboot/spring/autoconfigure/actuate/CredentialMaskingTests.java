package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Instant;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.HistoryEntry;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.ProblemDescriptor;
import io.clusterboot.spring.autoconfigure.health.ClusterHealthContributorAutoConfiguration;
import io.clusterboot.spring.autoconfigure.health.ClusterHealthIndicator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/** Tests that the endpoint and the health indicator mask the same texts. */
class CredentialMaskingTests {

	private final Cluster cluster = mock(Cluster.class, withSettings().extraInterfaces(NodeServices.Provider.class));

	private final NodeServices services = NodeServices.of(new FakeCluster());

	private final ClusterEndpoint endpoint = new ClusterEndpoint(this.cluster, null, null, List.of());

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withBean(Cluster.class, () -> this.cluster)
		.withConfiguration(AutoConfigurations.of(ClusterHealthContributorAutoConfiguration.class));

	@BeforeEach
	void connectServices() {
		given(((NodeServices.Provider) this.cluster).services()).willReturn(this.services);
		given(this.cluster.state()).willReturn(new FakeCluster().state());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			UNREAD_IDS       | No rows from jdbc:x://ann:s3cret@db | No rows from jdbc:x://ann:******@db
			UNREAD_DEADLINES | Rejected token: s3cret              | Rejected token: ******
			SLOW_WORK        | entity Plc 'tcp://ann:s3cret@plc'   | entity Plc 'tcp://ann:******@plc'
			STUCK_WORK       | lock 'feed?api_key=s3cret&page=2'   | lock 'feed?api_key=******&page=2'
			SLOW_WORK        | lock 'token:7' of tcp://plc:east    | lock 'token:7' of tcp://plc:east
			""")
	void masksAProblem(Problem.Type type, String message, String shown) {
		report(new Problem(type, message));
		assertThat(new ClusterHealthIndicator(this.cluster).health().getDetails()).containsEntry("problems",
				List.of(shown));
		assertThat(this.endpoint.cluster().problems()).map(ProblemDescriptor::message).containsExactly(shown);
	}

	@Test
	void masksWhyANodeFindsNoContactPoints() {
		String reason = "registry: https://ann:s3cret@registry refuses";
		String shown = "https://ann:******@registry refuses";
		given(this.cluster.state())
			.willReturn(ClusterState.outside("test", FakeCluster.id(FakeCluster.SELF), 0, List.of(reason)));
		given(this.cluster.history()).willReturn(List
			.of(new HistoryEntry(Instant.EPOCH, "ended", FakeCluster.SELF.toString(), reason, FakeCluster.SELF)));
		assertThat(List.of(new ClusterHealthIndicator(this.cluster).health(), this.endpoint.cluster(),
				this.endpoint.history(), this.endpoint.why(FakeCluster.SELF.toString())))
			.allSatisfy((answer) -> assertThat(answer).asString().contains(shown).doesNotContain("s3cret"));
	}

	@Test
	void aSanitizingFunctionHidesOnlyExceptionsInTheHealth() {
		report(new Problem(Problem.Type.UNREAD_IDS, "card 4111"), new Problem(Problem.Type.SPLIT, "split"));
		this.application
			.withBean(SanitizingFunction.class,
					() -> SanitizingFunction.sanitizeValue().ifKeyEquals("clusterboot.job.failure"))
			.run((context) -> assertThat(context.getBean(ClusterHealthIndicator.class).health().getDetails())
				.containsEntry("problems", List.of("******", "split")));
	}

	@Test
	void theHealthMasksWithoutTheActuator() {
		report(new Problem(Problem.Type.UNREAD_IDS, "password=s3cret"));
		this.application.withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate"))
			.run((context) -> assertThat(context.getBean(ClusterHealthIndicator.class).health().getDetails())
				.containsEntry("problems", List.of("password=******")));
	}

	private void report(Problem... problems) {
		this.services.problems().add(() -> List.of(problems));
	}

}
