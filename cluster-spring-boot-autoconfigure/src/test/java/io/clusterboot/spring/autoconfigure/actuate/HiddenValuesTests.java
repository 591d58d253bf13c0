package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.HistoryEntry;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.FakeJobs;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.ProblemDescriptor;
import io.clusterboot.spring.autoconfigure.health.ClusterHealthIndicator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;

import static io.clusterboot.spring.autoconfigure.actuate.HiddenValues.HIDDEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/** Tests what {@link HiddenValues} and the health indicator leave of each text. */
class HiddenValuesTests {

	private final Cluster cluster = mock(Cluster.class, withSettings().extraInterfaces(NodeServices.Provider.class));

	private final NodeServices services = NodeServices.of(new FakeCluster());

	private final ClusterEndpoint endpoint = new ClusterEndpoint(this.cluster, null, null, List.of());

	@BeforeEach
	void connectServices() {
		given(((NodeServices.Provider) this.cluster).services()).willReturn(this.services);
		given(this.cluster.state()).willReturn(new FakeCluster().state());
	}

	@Test
	void hidesEachFieldThatIsNotDeclaredHarmless() {
		record Answer(@Harmless String state, String text, List<String> texts, Map<String, Integer> counts, int count,
				Instant time) {
		}
		assertThat(HiddenValues.in(new Answer("idle", "ann", List.of("ann"), Map.of("ann", 1), 7, Instant.EPOCH)))
			.isEqualTo(new Answer("idle", HIDDEN, List.of(HIDDEN), null, 7, Instant.EPOCH));
	}

	@Test
	void hidesTheProblemOfAFeature() {
		this.services.problems().add(() -> List.of(new Problem(() -> "UNREAD_IDS", "the text")));
		assertThat(hide(this.endpoint.cluster()).problems().get(0).message()).isEqualTo(HIDDEN);
		assertThat(new ClusterHealthIndicator(this.cluster).health().getDetails()).containsEntry("problems",
				List.of("unread-ids: ****** (see the log, or the endpoint cluster)"));
	}

	@ParameterizedTest
	@CsvSource({ "SLOW_WORK, false", "STUCK_WORK, false", "SPLIT, true", "OTHER_DATABASE, true", "ONLY_STANDBY, true",
			"SILENT_LEADER, true", "NO_ROUTEE, true", "DEAD_THREAD, true" })
	void showsOnlyProblemsThatCannotQuoteTheApplication(Problem.Type type, boolean shown) {
		this.services.problems().add(() -> List.of(new Problem(type, "the text")));
		ProblemDescriptor problem = hide(this.endpoint.cluster()).problems().get(0);
		assertThat(problem.message()).isEqualTo(shown ? "the text" : HIDDEN);
		assertThat(new ClusterHealthIndicator(this.cluster).health().getDetails()).containsEntry("problems",
				List.of(shown ? "the text" : problem.type() + ": ****** (see the log, or the endpoint cluster)"));
	}

	@Test
	void hidesProblemsAndHistoryEntriesOfALaterVersion() {
		assertThat(hide(new ProblemDescriptor("later", "a:1", "ann")))
			.isEqualTo(new ProblemDescriptor("later", "a:1", HIDDEN));
		given(this.cluster.history()).willReturn(List.of(entry("later", "ann"), entry("up", "a:1 is UP")));
		assertThat(hide(this.endpoint.history()).entries()).map(HistoryDescriptor.Entry::message)
			.containsExactly(HIDDEN, "a:1 is UP");
	}

	@Test
	void saysWhyANodeHasNotJoinedWithoutTheExceptionOfASource() {
		String refusal = "seed node a:1: the secret differs";
		given(this.cluster.state()).willReturn(ClusterState.outside("test", FakeCluster.id(FakeCluster.SELF), 0,
				List.of("registry: https://ann:s3cret@registry refuses", refusal)));
		ExplanationDescriptor why = this.endpoint.why(FakeCluster.SELF.toString());
		assertThat(why.answer()).contains("s3cret");
		assertThat(List.of(new ClusterHealthIndicator(this.cluster).health(), hide(this.endpoint.cluster()), hide(why)))
			.allSatisfy((answer) -> assertThat(answer).asString().contains(refusal).doesNotContain("s3cret"));
	}

	@Test
	void hidesWhyAMembershipHasEnded() {
		given(this.cluster.state()).willReturn(FakeCluster.state(1, FakeCluster.member(7947, MemberStatus.UP)));
		given(this.cluster.history()).willReturn(List.of(entry("ended", "https://ann:s3cret@registry refuses")));
		ExplanationDescriptor why = this.endpoint.why(FakeCluster.SELF.toString());
		assertThat(why.answer()).contains("s3cret");
		assertThat(hide(why)).asString().contains("is not a member").doesNotContain("s3cret");
	}

	@Test
	void showsOnlyTheMetadataOfClusterBoot() {
		given(this.cluster.state()).willReturn(FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP,
				Map.of("zone", "eu-1", "http-port", "8080", "clusterboot.standby", "true"))));
		assertThat(hide(this.endpoint.cluster()).members().get(0).metadata())
			.isEqualTo(Map.of("zone", HIDDEN, "http-port", "8080", "clusterboot.standby", "true"));
	}

	@Test
	void showsWhyARunWasSkippedOrInterrupted() {
		FakeJobs jobs = new FakeJobs();
		jobs.put(FakeJobs.status("a", State.RUNNING,
				List.of(FakeJobs.run(0, Outcome.RUNNING, "a stack"), FakeJobs.run(1, Outcome.FAILED, "ann"),
						FakeJobs.run(2, Outcome.SKIPPED, "paused"), FakeJobs.run(3, Outcome.INTERRUPTED, "too long"))));
		this.endpoint.setClusterJobs(jobs);
		assertThat(hide(this.endpoint.describeJob("a")).runs()).map(JobDescriptor.Run::detail)
			.containsExactly(HIDDEN, HIDDEN, "paused", "too long");
	}

	@Test
	void theAnonymousTokenOfSpringSecurityIsNoUser() {
		SecurityContext reader = mock();
		given(reader.getPrincipal()).willReturn(
				new AnonymousAuthenticationToken("key", "anonymousUser", AuthorityUtils.createAuthorityList("ANY")));
		ShowValuesAdvisor advisor = new ShowValuesAdvisor(
				new ClusterEndpointProperties(Show.WHEN_AUTHORIZED, Set.of()));
		assertThat(Stream.of("cluster", "info")
			.map((id) -> advisor.apply(EndpointId.of(id), OperationType.READ, mock(), (context) -> "ann")
				.invoke(new InvocationContext(reader, Map.of()))))
			.containsExactly(HIDDEN, "ann");
	}

	private static HistoryEntry entry(String type, String message) {
		return new HistoryEntry(Instant.EPOCH, type, FakeCluster.SELF.toString(), message, FakeCluster.SELF);
	}

	@SuppressWarnings("unchecked")
	private static <T> T hide(T answer) {
		return (T) HiddenValues.in(answer);
	}

}
