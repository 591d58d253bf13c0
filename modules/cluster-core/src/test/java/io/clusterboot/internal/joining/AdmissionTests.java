package io.clusterboot.internal.joining;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import io.clusterboot.ClusterId;
import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static io.clusterboot.internal.joining.IncarnationNumber.at;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Admission}.
 */
class AdmissionTests {

	private static final ClusterSettings SETTINGS = ClusterSettings.builder().name("shop").build();

	private static final ClusterId OURS = new ClusterId(1, 2);

	private static final NodeId SELF = Some.node(1);

	/** The time of day. */
	private static final long NOW = 1_800_000_000_000L;

	private static final long DAY = 86_400_000;

	private final Admission admission = new Admission(SETTINGS);

	@Test
	void aNodeWithTheSameClusterNameMayJoin() {
		assertThat(this.admission.check(greeting(2))).isNull();
	}

	@Test
	void anotherClusterNameIsRejected() {
		Response.Rejected rejected = this.admission.check(Greeting.of("bank", Some.node(2)));
		assertRejected(rejected, Rejection.CLUSTER_NAME);
		assertThat(rejected.message()).contains("'shop'", "'bank'", "clusterboot.name");
	}

	@Test
	void onlyProtocolRangesThatIncludeOursAreAccepted() {
		int ours = Greeting.PROTOCOL;
		assertThat(this.admission.check(speaking(ours, ours + 1))).isNull();
		assertThat(this.admission.check(speaking(ours - 1, ours))).isNull();
		assertThat(this.admission.check(speaking(ours - 1, ours + 1))).isNull();
		assertRejected(this.admission.check(speaking(ours + 1, ours + 2)), Rejection.PROTOCOL_VERSION);
		assertRejected(this.admission.check(speaking(ours - 1, ours - 1)), Rejection.PROTOCOL_VERSION);
	}

	@Test
	void aNewNodeAndANewIncarnationMayJoin() {
		assertThat(check(Some.up(3), Some.node(4))).isNull();
		assertThat(check(Some.up(3), Some.node(3, 2))).isNull();
	}

	@Test
	void aMemberMayRepeatItsJoinRequest() {
		assertThat(check(Some.up(3), Some.node(3))).isNull();
	}

	@Test
	void anIncarnationBelowTheKnownOneIsRejectedWithTheFloor() {
		MemberTable members = Some.table(Some.record(Some.node(2, 7), MemberStatus.UP, 1));
		assertStale(check(members, Some.node(2, 6)), 7);
	}

	@Test
	void aRemovedIncarnationAndEarlierOnesAreRejectedWithTheFloor() {
		MemberTable members = Some.up(1).merge(List.of(), List.of(Some.node(2, 7)), 1).table();
		assertStale(check(members, Some.node(2, 7)), 7);
		assertStale(check(members, Some.node(2, 6)), 7);
		assertThat(check(members, Some.node(2, 8))).isNull();
	}

	@Test
	void anIncarnationMoreThanADayAheadIsRejectedWithAnInstruction() {
		assertThat(check(Some.up(1), Some.node(2, at(NOW + DAY)))).isNull();
		Response.Rejected rejected = check(Some.up(1), Some.node(2, at(NOW + DAY) + 1));
		assertRejected(rejected, Rejection.FUTURE_INCARNATION);
		assertThat(rejected.message()).contains("node:1002", "more than a day ahead",
				"Correct it and restart the node");
		assertThat(rejected.reason().isTemporary()).isFalse();
	}

	@Test
	void aClockThatWasSetBackDoesNotPreventARejoin() {
		NodeId before = Some.node(2, at(NOW + 3 * DAY));
		MemberTable members = Some.up(1).merge(List.of(), List.of(before), 1).table();
		assertThat(check(members, Some.node(2, at(NOW + 3 * DAY) + 1))).isNull();
		assertRejected(check(members, Some.node(2, at(NOW + 4 * DAY) + 1)), Rejection.FUTURE_INCARNATION);
	}

	@Test
	void aJoiningNodeAnnouncesSettingsThatDifferFromThoseOfTheGroup() {
		Tables tables = Some.tables(Some.table(Some.group(1, 1), Some.member(1, MemberStatus.UP)));
		GroupSettings wanted = Some.group(1, 1, 2, 3).settings();
		assertThat(join(tables, Some.node(2), wanted).data(Some.node(2)).wanted()).isEqualTo(wanted);
		assertThat(join(tables, Some.node(2)).data(Some.node(2)).wanted()).isNull();
	}

	@Test
	void aFullClusterRejectsNewNodesButAnswersItsMembers() {
		MemberTable full = Some.up(Limits.MEMBERS);
		assertRejected(check(full, Some.node(Limits.MEMBERS + 1)), Rejection.TOO_MANY_MEMBERS);
		assertThat(check(full, Some.node(Limits.MEMBERS))).isNull();
		assertThat(check(Some.up(Limits.MEMBERS - 1), Some.node(Limits.MEMBERS))).isNull();
	}

	@Test
	void aJoiningMemberHasItsRolesVersionAndMetadata() {
		Tables joined = join(Tables.EMPTY, Some.node(2));
		assertThat(joined.members().live()).containsExactly(
				MemberRecord.of(Some.node(2), MemberStatus.JOINING, 0, new TreeSet<>(List.of("web")), "1.0"));
		assertThat(joined.members().tombstones()).isEmpty();
		assertThat(joined.members().removals()).isZero();
		assertThat(joined.data(Some.node(2)).metadata()).containsExactly(Map.entry("zone", "eu"));
	}

	@Test
	void aRepeatedJoinChangesNothing() {
		Tables joined = join(Some.tables(Some.up(1)), Some.node(2));
		assertThat(join(joined, Some.node(2)).digest()).isEqualTo(joined.digest());
		Tables up = joined.merge(Some.delta(joined.members().get(Some.node(2)).up(2))).tables();
		assertThat(join(up, Some.node(2)).digest()).isEqualTo(up.digest());
		assertThat(join(up, Some.node(2)).members().get(Some.node(2)).status()).isEqualTo(MemberStatus.UP);
	}

	@Test
	void aRestartRemovesThePreviousIncarnation() {
		Tables before = Some.tables(Some.up(2));
		Tables restarted = join(before, Some.node(2, 5));
		assertThat(restarted.members().get(Some.node(2))).isNull();
		assertThat(restarted.members().get(Some.node(2, 5)).status()).isEqualTo(MemberStatus.JOINING);
		assertThat(restarted.members().size()).isEqualTo(2);
		assertThat(restarted.members().tombstones()).containsExactly(Some.node(2));
		assertThat(restarted.members().removals()).isEqualTo(before.members().removals() + 1);
		assertThat(join(restarted, Some.node(2, 5)).digest()).isEqualTo(restarted.digest());
	}

	@Test
	void aRestartAfterTheRemovalDoesNotCountAsAnotherRemoval() {
		Tables removed = Some.remove(Some.tables(Some.up(2)), Some.nodes(2)).tables();
		Tables restarted = join(removed, Some.node(2, 5));
		assertThat(restarted.members().tombstones()).containsExactly(Some.node(2));
		assertThat(restarted.members().removals()).isEqualTo(removed.members().removals());
	}

	@Test
	void aLinkFromAnotherClusterOrToAnotherIncarnationOrFromARemovedMemberIsRejected() {
		MemberTable members = Some.up(2).merge(List.of(), Some.nodes(3), 1).table();
		assertThat(link(greeting(2), OURS, SELF, members)).isNull();
		assertRejected(link(greeting(2), new ClusterId(1, 3), SELF, members), Rejection.FOREIGN_CLUSTER);
		assertRejected(link(greeting(2), OURS, Some.node(1, 2), members), Rejection.WRONG_INCARNATION);
		assertRejected(link(greeting(3), OURS, SELF, members), Rejection.REMOVED);
		assertRejected(link(speaking(8, 9), OURS, SELF, members), Rejection.PROTOCOL_VERSION);
		assertRejected(link(greeting(1), OURS, SELF, members), Rejection.WRONG_ADDRESS);
	}

	@Test
	void aLinkFromAnUnknownNodeIsAccepted() {
		assertThat(link(greeting(9), OURS, SELF, Some.up(2))).isNull();
	}

	@Test
	void aLinkIsAcceptedDespiteATombstoneOfALaterIncarnation() {
		// other members admit a lower incarnation after a clock was set back
		MemberTable members = Some.up(2).merge(List.of(), List.of(Some.node(3, 5)), 1).table();
		assertThat(link(greeting(3), OURS, SELF, members)).isNull();
	}

	private Response.Rejected link(Greeting greeting, ClusterId theirs, NodeId target, MemberTable members) {
		return this.admission.checkLink(greeting, theirs, target, OURS, SELF, members);
	}

	private Response.Rejected check(MemberTable members, NodeId joining) {
		return this.admission.check(members, joining, NOW);
	}

	private static Tables join(Tables tables, NodeId id) {
		return join(tables, id, tables.members().group().settings());
	}

	private static Tables join(Tables tables, NodeId id, GroupSettings wanted) {
		Request.Join join = new Request.Join(Greeting.of("shop", id), OURS, SELF, new TreeSet<>(List.of("web")), "1.0",
				Map.of("zone", "eu"), wanted);
		return tables.merge(Admission.records(tables.members(), List.of(join))).tables();
	}

	private static Greeting greeting(int number) {
		return Greeting.of("shop", Some.node(number));
	}

	private static Greeting speaking(int oldest, int newest) {
		return new Greeting("shop", oldest, newest, Some.node(2));
	}

	private static void assertRejected(Response.Rejected rejected, Rejection reason) {
		assertThat(rejected).isNotNull();
		assertThat(rejected.reason()).isEqualTo(reason);
		assertThat(rejected.highestIncarnation()).isZero();
		assertThat(rejected.message()).isNotBlank();
	}

	private static void assertStale(Response.Rejected rejected, long floor) {
		assertThat(rejected).isNotNull();
		assertThat(rejected.reason()).isEqualTo(Rejection.STALE_INCARNATION);
		assertThat(rejected.highestIncarnation()).isEqualTo(floor);
	}

}
