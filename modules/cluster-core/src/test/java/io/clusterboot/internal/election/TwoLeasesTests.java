package io.clusterboot.internal.election;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.node.SomeMember;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the rules of {@link TwoLeases} that random schedules rarely depend on. Node 1 of
 * three has no seed nodes, and the test is the store.
 */
class TwoLeasesTests {

	private static final String SELF = Some.node(1).toString();

	private final List<Output> outputs = new ArrayList<>();

	private final SomeMember member = new SomeMember(1, ClusterSettings.builder().name("shop").build(),
			this.outputs::add);

	private final OwnVote own = new OwnVote(this.member.membership(), PreviousIncarnation.NONE);

	private final TwoLeases leases = new TwoLeases(this.member.membership(),
			new Votes(this.member.membership(), this.member.peers(), this.own), this.own);

	@BeforeEach
	void join() {
		this.member.update(Some.up(3).live());
		this.member.update(Some.group(QuorumMode.WITNESS, 2));
	}

	@ParameterizedTest
	@CsvSource({ "true, 0, 50000, true", "true, 1, 50000, false", "false, -9000, 1, false", "false, -9000, 0, true" })
	void aDeputyWaitsForTheShortExpiryAndAnyOtherNodeForTheLongOne(boolean deputy, long shortLeft, long longLeft,
			boolean takes) {
		read(reading(deputy ? List.of(SELF) : List.of(), shortLeft, longLeft), 0);
		assertThat(last() instanceof Output.TakeLease).isEqualTo(takes);
	}

	@Test
	void aDeputyWaitsForTheEndOfItsPromise() {
		assertThat(promises(40, 0)).isTrue();
		read(reading(List.of(SELF), -1, 50_000), 2549);
		assertThat(last()).isInstanceOf(Output.ReadLease.class);
		read(reading(List.of(SELF), -2, 50_000), 2550);
		assertThat(last()).isInstanceOf(Output.TakeLease.class);
	}

	@Test
	void afterAnAttemptADeputyPromisesOnlyForAHigherVersion() {
		read(reading(List.of(SELF), -1, 50_000), 0);
		answer(new LeaseResult.Failed("no answer"), 2500);
		assertThat(promises(40, 2600)).isFalse();
		assertThat(promises(41, 2700)).isTrue();
	}

	@Test
	void theHolderCountsFromTheSendingAndStartsAboveTheBound() {
		read(reading(List.of(), -1, -1), 1000);
		assertThat(((Output.TakeLease) last()).entry().tokenBound()).isGreaterThan((1L << 60) + (1 << 22));
		answer(new LeaseResult.Held(8), 3000);
		assertThat(this.leases.validUntil()).isEqualTo(11_000);
		assertThat(this.leases.firstToken()).isEqualTo((1L << 60) + 1);
	}

	@Test
	void theLimitForTokensRisesOnlyWhenTheStoreHasConfirmedIt() {
		read(reading(List.of(), -1, -1), 0);
		answer(new LeaseResult.Held(8), 0);
		long limit = this.leases.tenure().tokenLimit();
		this.leases.onTokensUsed(limit - 1000);
		this.leases.request(1);
		assertThat(this.leases.tenure().tokenLimit()).isEqualTo(limit);
		answer(new LeaseResult.Held(8), 2);
		assertThat(this.leases.tenure().tokenLimit()).isEqualTo(limit - 1000 + (1 << 22));
	}

	@Test
	void afterAnAbsentLeaseItsFormerHolderMayLeadForTheShortOne() {
		read(null, 1000);
		answer(new LeaseResult.Held(8), 1001);
		assertThat(this.leases.tenure().vacantSince()).isEqualTo(3550);
	}

	@Test
	void theHolderStopsWhenARenewalIsRefused() {
		read(reading(List.of(), -1, -1), 0);
		answer(new LeaseResult.Held(8), 0);
		this.leases.request(2000);
		answer(new LeaseResult.Refused(), 2001);
		assertThat(this.leases.validUntil()).isEqualTo(Validity.NEVER);
	}

	@Test
	void writesInDoubtCountAgainstTheHolderUntilALaterOneIsConfirmed() {
		Map<NodeId, Long> promisedUntil = Map.of(Some.node(2), 90_000L, Some.node(3), 7000L);
		HeldLease held = new HeldLease(new HeldLease.Write(1, 0, Some.nodes(2), 2500, 60_000, 0, 1));
		assertThat(held.validUntil(promisedUntil::get)).isEqualTo(60_000);
		held.onSent(new HeldLease.Write(2, 1000, List.of(), 2500, 10_000, 0, 1));
		assertThat(held.validUntil(promisedUntil::get)).as("a shorter long lease").isEqualTo(11_000);
		held.onSent(new HeldLease.Write(3, 2000, Some.nodes(3), 2500, 60_000, 0, 1));
		held.onSent(new HeldLease.Write(4, 6000, Some.nodes(2), 2500, 60_000, 0, 1));
		assertThat(held.validUntil(promisedUntil::get)).as("a further deputy").isEqualTo(7000);
		held.onConfirmed();
		assertThat(held.validUntil(promisedUntil::get)).isEqualTo(66_000);
		assertThat(held.validUntil((deputy) -> 0)).as("without promises").isEqualTo(8500);
	}

	@Test
	void anOfferEndsTheShortLeaseWhenItIsSent() {
		HeldLease held = new HeldLease(new HeldLease.Write(1, 0, Some.nodes(2), 2500, 60_000, 0, 1));
		held.onSent(new HeldLease.Write(2, 1000, Some.nodes(2), 0, 60_000, 0, 1));
		held.onSent(new HeldLease.Write(3, 1500, Some.nodes(2), 2500, 60_000, 0, 1));
		assertThat(held.validUntil((deputy) -> 0)).isEqualTo(1000);
	}

	@Test
	void aVoterMakesUpForTheWaitThatACandidateWithASmallerFactorLacks() {
		this.own.answer(Some.node(2), new Frame.VoteRequest(0, 1, 0, 0, null, 4, 0), true, 0);
		this.own.answer(Some.node(2), new Frame.VoteRequest(1, 1, 0, 0, null, 1, 0), true, 1);
		assertThat(promises(0, 2)).isTrue();
		OwnVote rejoined = new OwnVote(this.member.membership(), this.own.remember(List.of()));
		assertThat(rejoined.answer(Some.node(3), new Frame.VoteRequest(0, 0, 0, 0, null, 1, 0), true, 10_199).granted())
			.isFalse();
		assertThat(rejoined.answer(Some.node(3), new Frame.VoteRequest(0, 0, 0, 0, null, 1, 0), true, 10_200).freeFor())
			.isEqualTo(-3 * 7650);
		assertThat(rejoined.answer(Some.node(3), new Frame.VoteRequest(0, 1, 0, 0, null, 4, 0), true, 10_200).freeFor())
			.isZero();
	}

	@Test
	void aHolderOutsideTheGroupIsNamedWhileItRenewsTheLease() {
		this.member.unreachable(Some.nodes(2));
		String outsider = Some.node(9).toString();
		for (long now = 0; now < 60_000; now += 5000) {
			read(new DeputyLeaseStore.Reading("r" + now, outsider, 7, now, List.of(), Duration.ofSeconds(5),
					Duration.ofSeconds(50), 0, false), now);
		}
		assertThat(this.leases.outsideHolder()).isEqualTo(outsider);
		assertThat(this.outputs).filteredOn(Output.Notice.class::isInstance)
			.singleElement()
			.asString()
			.contains("If " + outsider + " keeps running, this group cannot join it", "the same secret");
		this.leases.release(60_000);
		assertThat(this.leases.outsideHolder()).isNull();
	}

	private boolean promises(long version, long now) {
		return this.own.answer(Some.node(2), new Frame.VoteRequest(now, 1, version, 0, null, 1, 0), true, now)
			.granted();
	}

	private void read(DeputyLeaseStore.Reading reading, long now) {
		this.leases.request(now);
		assertThat(last()).isInstanceOf(Output.ReadLease.class);
		answer(new LeaseResult.Read(reading), now);
	}

	private void answer(LeaseResult result, long now) {
		this.leases.onAnswer((Output.LeaseRequest) last(), result, now);
	}

	private Output last() {
		return this.outputs.get(this.outputs.size() - 1);
	}

	private static DeputyLeaseStore.Reading reading(List<String> deputies, long shortLeft, long longLeft) {
		return new DeputyLeaseStore.Reading("r", Some.node(2).toString(), 7, 40, deputies, Duration.ofMillis(shortLeft),
				Duration.ofMillis(longLeft), 1L << 60, false);
	}

}
