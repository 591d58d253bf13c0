package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.ClusterId;
import io.clusterboot.ForeignCluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.Voter;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.election.MissingVoters;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.OnForeignCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterMerger}. Node 1 leads nodes 1 to 5; the missing voter is node
 * 9.
 */
class ClusterMergerTests implements ClusterMerger.MergeDecisions {

	private static final NodeAddress MISSING = Some.address(9);

	/** The interval in ms at which a member looks for other groups. */
	private static final long LOOK_INTERVAL_MS = 10_000;

	private static final ClusterId FOREIGN = new ClusterId(1, 1);

	private final List<Output> outputs = new ArrayList<>();

	private final List<String> merges = new ArrayList<>();

	private Membership membership;

	private Links links;

	private Calls calls;

	private MissingVoters missingVoters;

	private ClusterMerger merger;

	private boolean calm = true;

	@Test
	void aMissingVoterIsQueriedEverySecondWithAnInvitation() {
		start(Some.group(1, 1, 2, 9), OnForeignCluster.MERGE);
		runWithRefusals(10_000);
		assertThat(queries()).hasSizeBetween(8, 12).allSatisfy((call) -> {
			assertThat(call.address()).isEqualTo(MISSING);
			assertThat(((Request.Query) call.request()).summary()).isEqualTo(this.membership.summary());
		});
	}

	@Test
	void aQueryIsRepeatedOnlyWhenItHasEnded() {
		start(Some.group(1, 1, 2, 9), OnForeignCluster.MERGE);
		run(10_000);
		assertThat(queries()).hasSize(1);
		this.calls.onFailure(queries().get(0).call(), Disconnect.UNREACHABLE, "timed out", 10_000);
		assertThat(queries()).hasSize(2);
	}

	@Test
	void thePrimaryGroupQueriesTwoContactPointsAtATimeIfTheyHaveNotJoinedByTheNextLookup() {
		start(Some.group(1, 1, 2, 3), OnForeignCluster.MERGE);
		lookUp();
		assertThat(queries()).isEmpty();
		lookUp();
		assertThat(queries()).hasSize(2);
		this.calls.onFailure(queries().get(0).call(), Disconnect.REFUSED, "connection refused", 0);
		this.merger.tick(0);
		assertThat(queries()).hasSize(3);
		this.calls.onFailure(queries().get(1).call(), Disconnect.SLOW, "slow", 0);
		this.merger.tick(0);
		assertThat(queries()).as("a slow node pauses the search").hasSize(3);
	}

	@Test
	void anotherGroupQueriesContactPointsAtOnce() {
		start(Some.group(1, 1, 2, 3).withoutLeader(), OnForeignCluster.MERGE);
		lookUp();
		assertThat(queries()).hasSize(2);
	}

	@Test
	void theMembersOfALargeGroupShareTheQueriesToContactPoints() {
		start(Some.group(1, 1, 2, 3).withoutLeader(), OnForeignCluster.MERGE);
		this.membership.update(Some.up(30).live());
		this.merger.onContactPoints(IntStream.rangeClosed(1, 50).mapToObj(Some::address).toList());
		runWithRefusals(20_000);
		assertThat(queries()).hasSize(2);
	}

	private void lookUp() {
		this.merger.onContactPoints(IntStream.rangeClosed(1, 20).mapToObj(Some::address).toList());
		this.merger.tick(0);
	}

	@Test
	void anUnreachableSeedNodeWithAnExpiredVoteIsQueriedWhileItIsStillAMember() {
		start(Some.group(1, 1, 5), OnForeignCluster.MERGE);
		this.membership.update(Some.group(1, 1));
		run(4000);
		assertThat(queries()).as("the seed node is reachable").isEmpty();
		SomeMembership.unreachable(this.membership, Some.nodes(5));
		runWithRefusals(8000);
		assertThat(queries()).hasSizeBetween(6, 10)
			.allSatisfy((call) -> assertThat(call.address()).isEqualTo(Some.address(5)));
	}

	@Test
	void noVoterIsQueriedWhileAllVotersAreMembers() {
		start(Some.group(1, 1, 2, 3), OnForeignCluster.MERGE);
		run(60_000);
		assertThat(queries()).isEmpty();
	}

	@Test
	void aLeavingMemberInvitesNoNode() {
		start(Some.group(1, 1, 2, 9), OnForeignCluster.MERGE);
		this.membership.updateStatus(Some.node(1), MemberStatus.LEAVING);
		run(10_000);
		assertThat(queries()).isEmpty();
	}

	@Test
	void theAnswerOfAMissingVoterDeterminesItsState() {
		start(Some.group(1, 1, 2, 9), OnForeignCluster.MERGE);
		run(2000);
		Output.Call call = queries().get(0);
		this.calls.onFailure(call.call(), Disconnect.REFUSED, "connection refused", 2000);
		assertThat(missingVoter().state()).isEqualTo(Voter.State.REFUSES);
		run(4000);
		this.calls.onFailure(queries().get(1).call(), Disconnect.UNREACHABLE, "no answer", 4000);
		assertThat(missingVoter().state()).isEqualTo(Voter.State.SILENT);
		run(6000);
		this.calls.onResponse(queries().get(2).call(), new Response.Starting(Some.node(9), 0), 6000);
		assertThat(missingVoter().state()).isEqualTo(Voter.State.VOTES_ELSEWHERE);
	}

	@Test
	void aSeedNodeThatLeadsToAnotherMemberHasNoVoteAndIsReportedOnce() {
		start(Some.group(1, 1, 2, 9), OnForeignCluster.MERGE);
		Response answer = new Response.Clustered(this.membership.summary(), Some.node(2), true);
		for (int i = 0; i < 2; i++) {
			run(2000 + 2000 * i);
			this.calls.onResponse(queries().get(i).call(), answer, 2000 + 2000 * i);
		}
		assertThat(missingVoter().state()).isNotEqualTo(Voter.State.VOTES_HERE);
		assertThat(this.outputs).filteredOn(Output.Notice.class::isInstance)
			.singleElement()
			.asString()
			.contains("WARN", "The seed node " + MISSING + " has no vote: it leads to a node whose address is "
					+ Some.address(2));
	}

	@Test
	void aGroupThatIsNotPrimaryDissolvesIntoThePrimaryOne() {
		start(Some.group(1, 1, 8, 9).withoutLeader(), OnForeignCluster.MERGE);
		answer(new GroupSummary(FOREIGN, true, true, 2, Some.node(9)));
		assertThat(this.merges).containsExactly("dissolve into " + FOREIGN + " at " + MISSING);
		assertThat(this.merger.foreignClusters()).isEmpty();
		run(4000);
		assertThat(this.merger.foreignClusters()).singleElement()
			.satisfies((foreign) -> assertThat(foreign.clusterId()).isEqualTo(FOREIGN));
	}

	@Test
	void thePrimaryGroupDoesNotDissolve() {
		start(Some.group(1, 1, 2, 9), OnForeignCluster.MERGE);
		answer(new GroupSummary(FOREIGN, false, true, 100, Some.node(9)));
		this.merger.onQuery(Some.node(9), new GroupSummary(FOREIGN, false, true, 100, Some.node(9)), 3000);
		assertThat(this.merges).isEmpty();
	}

	@Test
	void aGroupThatIsNotPrimaryDissolvesWhenThePrimaryGroupQueriesIt() {
		start(Some.group(1, 1, 8, 9).withoutLeader(), OnForeignCluster.MERGE);
		this.merger.onQuery(Some.node(9), new GroupSummary(FOREIGN, true, true, 2, Some.node(9)), 0);
		assertThat(this.merges).containsExactly("dissolve into " + FOREIGN + " at " + MISSING);
		this.merges.clear();
		this.merger.onQuery(Some.node(9), this.membership.summary(), 0);
		assertThat(this.merges).as("the query is from the same cluster").isEmpty();
	}

	@Test
	void noGroupDissolvesIfForeignClustersAreOnlyReported() {
		start(Some.group(1, 1, 8, 9).withoutLeader(), OnForeignCluster.REPORT);
		answer(new GroupSummary(FOREIGN, true, true, 2, Some.node(9)));
		assertThat(this.merges).isEmpty();
		assertThat(this.outputs).anySatisfy((output) -> assertThat(output).isInstanceOfSatisfying(Output.Notice.class,
				(notice) -> assertThat(notice.severity()).isEqualTo(Output.Severity.WARN)));
	}

	@Test
	void aNewForeignClusterAtTheSameContactReplacesTheFormerOne() {
		start(Some.group(1, 1, 2, 3), OnForeignCluster.REPORT);
		for (ClusterId id : List.of(FOREIGN, new ClusterId(1, 2))) {
			this.merger.onQuery(Some.node(9), new GroupSummary(id, false, true, 3, Some.node(9)), 0);
			this.merger.tick(0);
			assertThat(this.merger.foreignClusters()).extracting(ForeignCluster::clusterId).containsExactly(id);
		}
	}

	@Test
	void aForeignClusterIsForgottenAMinuteAfterItsLastContact() {
		start(Some.group(1, 1, 2, 3), OnForeignCluster.REPORT);
		this.merger.onQuery(Some.node(9), new GroupSummary(FOREIGN, false, true, 3, Some.node(9)), 0);
		run(59_000);
		assertThat(this.merger.foreignClusters()).hasSize(1);
		run(75_000);
		assertThat(this.merger.foreignClusters()).isEmpty();
	}

	@Test
	void aMemberThatThePrimaryGroupDoesNotListRejoinsIt() {
		start(Some.group(1, 1, 8, 9).withoutLeader(), OnForeignCluster.MERGE);
		GroupSummary primary = new GroupSummary(SomeMembership.CLUSTER, true, true, 2, Some.node(8));
		answer(primary, false, 2000);
		assertThat(this.merges).as("the record of its join may still be under way").isEmpty();
		answer(primary, false, 5000);
		assertThat(this.merges).hasSize(1).first().asString().startsWith("rejoin at " + MISSING);
	}

	@Test
	void aMemberRejoinsALargerGroupOfItsClusterThatItDoesNotKnow() {
		start(Some.group(1, 1, 8).withoutLeader(), OnForeignCluster.MERGE);
		GroupSummary larger = new GroupSummary(SomeMembership.CLUSTER, false, true, 9, Some.node(9));
		this.merger.onQuery(Some.node(9), larger, 1000);
		assertThat(this.merges).as("the record of the other member may still be under way").isEmpty();
		this.merger.onQuery(Some.node(9), new GroupSummary(SomeMembership.CLUSTER, false, true, 1, Some.node(9)), 4000);
		assertThat(this.merges).as("the other group is smaller").isEmpty();
		this.merger.onQuery(Some.node(9), larger, 5000);
		assertThat(this.merges).hasSize(1).first().asString().startsWith("rejoin at " + MISSING);
	}

	@Test
	void aMemberThatThePrimaryGroupListsDoesNotRejoin() {
		start(Some.group(1, 1, 8, 9).withoutLeader(), OnForeignCluster.MERGE);
		GroupSummary primary = new GroupSummary(SomeMembership.CLUSTER, true, true, 2, Some.node(8));
		answer(primary, false, 2000);
		answer(primary, true, 4000);
		answer(primary, false, 6000);
		assertThat(this.merges).isEmpty();
	}

	@Test
	void inACalmClusterAMemberThatIsNoNeighbourIsDialledAboutOnceAMinute() {
		assertThat(dials(5, true, 600)).isBetween(60, 140);
	}

	@Test
	void inALargeCalmClusterAllMembersTogetherDialAboutEveryTenSeconds() {
		assertThat(30 * dials(30, true, 3000)).isBetween(2100, 3900);
	}

	@Test
	void whileTheClusterIsNotCalmAMemberIsDialledEveryTenSeconds() {
		assertThat(dials(5, false, 100)).isEqualTo(100);
		assertThat(dials(30, false, 100)).isEqualTo(100);
	}

	/**
	 * The number of members that are dialled in the given number of ten-second periods.
	 */
	private int dials(int members, boolean calm, int periods) {
		start(Some.group(1, 1, 2, 3), OnForeignCluster.MERGE);
		this.membership.update(Some.up(members).live());
		this.calm = calm;
		int dials = 0;
		for (int i = 0; i < periods; i++) {
			long now = this.merger.deadline();
			this.merger.tick(now);
			assertThat(this.merger.deadline() - now).isBetween(LOOK_INTERVAL_MS * 85 / 100,
					LOOK_INTERVAL_MS * 115 / 100);
			dials += this.links.all().size();
			this.links.closeAll("test");
		}
		return dials;
	}

	private void start(GroupState group, OnForeignCluster onForeignCluster) {
		ClusterSettings settings = ClusterSettings.builder()
			.seedNodes(group.voters().addresses())
			.onForeignCluster(onForeignCluster)
			.build();
		this.membership = SomeMembership.of(settings, this.outputs::add);
		this.membership.update(Some.up(5).live());
		this.membership.update(group);
		this.links = new Links(this.membership, 1);
		this.calls = new Calls(this.outputs::add, 1);
		this.missingVoters = new MissingVoters(this.membership);
		this.missingVoters.update(0);
		this.merger = new ClusterMerger(this.membership, this.links, this.calls, this.missingVoters,
				new Election(this.membership, this.links, PreviousIncarnation.NONE, (millis) -> 0), this, 0);
	}

	private void run(long until) {
		this.merger.onMembersChanged();
		for (long now = this.merger.deadline(); now <= until; now = this.merger.deadline()) {
			this.merger.tick(now);
		}
	}

	private void runWithRefusals(long until) {
		this.merger.onMembersChanged();
		for (long now = this.merger.deadline(); now <= until; now = this.merger.deadline()) {
			this.merger.tick(now);
			for (Output.Call call : queries()) {
				this.calls.onFailure(call.call(), Disconnect.REFUSED, "connection refused", now);
			}
		}
	}

	private void answer(GroupSummary summary) {
		answer(summary, false, 2000);
	}

	/** The missing voter answers the last query. */
	private void answer(GroupSummary summary, boolean knowsRequester, long now) {
		run(now);
		Output.Call call = queries().stream()
			.filter((query) -> query.address().equals(MISSING))
			.reduce((first, second) -> second)
			.orElseThrow();
		this.calls.onResponse(call.call(), new Response.Clustered(summary, Some.node(9), knowsRequester), now);
	}

	private List<Output.Call> queries() {
		return this.outputs.stream().filter(Output.Call.class::isInstance).map(Output.Call.class::cast).toList();
	}

	private Voter missingVoter() {
		return this.missingVoters.snapshot(Long.MAX_VALUE)
			.stream()
			.filter((voter) -> voter.address().equals(MISSING))
			.findFirst()
			.orElseThrow();
	}

	@Override
	public void dissolve(ClusterId into, NodeAddress contact) {
		this.merges.add("dissolve into " + into + " at " + contact);
	}

	@Override
	public boolean isCalm() {
		return this.calm;
	}

	@Override
	public void rejoin(String reason, NodeAddress contact) {
		this.merges.add("rejoin at " + contact + ": " + reason);
	}

}
