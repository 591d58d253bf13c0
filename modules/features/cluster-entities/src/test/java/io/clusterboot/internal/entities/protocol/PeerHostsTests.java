package io.clusterboot.internal.entities.protocol;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.time.Timings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PeerHosts}.
 */
class PeerHostsTests {

	private final Map<NodeId, ShardAnnouncement> latest = new HashMap<>();

	@Test
	void amongThreeHostsEachChangeIsSentAtOnce() {
		PeerHosts peers = among(3);
		announce(peers, 1, false, 0);
		announce(peers, 2, false, 1);
		assertThat(heldAsKnownTo(2)).isEqualTo(2);
	}

	@Test
	void theTimeoutFactorGivesANeighbourLongerToAnswer() {
		assertThat(among(3).watchNeighbours(List.of(host(1)), 0)).isEqualTo(12_000);
	}

	@Test
	void amongManyOnlyTheSuccessorGetsEachChangeAtOnce() {
		PeerHosts peers = among(13);
		announce(peers, 1, false, 0);
		announce(peers, 2, false, 1);
		assertThat(heldAsKnownTo(1)).isEqualTo(2);
		assertThat(heldAsKnownTo(2)).isEqualTo(1);
		peers.flush(1000);
		assertThat(heldAsKnownTo(2)).isEqualTo(2);
	}

	@Test
	void allLearnAtOnceThatAHostDrains() {
		PeerHosts peers = among(13);
		announce(peers, 1, false, 0);
		announce(peers, 1, true, 1);
		assertThat(this.latest).hasSize(12).allSatisfy((peer, sent) -> assertThat(sent.content().refusing()).isTrue());
	}

	@Test
	void amongManyOnlyAnOfferIsRepeatedSoon() {
		PeerHosts peers = among(13);
		announce(peers, 1, false, 0);
		this.latest.clear();
		peers.flush(2000);
		assertThat(this.latest).containsOnlyKeys(host(1));
		peers.flush(2200);
		assertThat(this.latest).hasSize(12);
	}

	@Test
	void twoHostsThatDrainExchangeNoChangesUntilOneTakesShardsAgain() {
		PeerHosts peers = among(3);
		peers.onAnnouncement(host(2), announcement(1, true));
		announce(peers, 2, true, 0);
		announce(peers, 1, true, 1);
		assertThat(heldAsKnownTo(2)).isEqualTo(2);
		peers.onAnnouncement(host(2), announcement(2, false));
		peers.flush(2);
		assertThat(heldAsKnownTo(2)).isEqualTo(1);
	}

	@Test
	void hostsThatAllRefuseShardsLearnEachChange() {
		PeerHosts peers = among(3);
		peers.onAnnouncement(host(1), announcement(1, true));
		peers.onAnnouncement(host(2), announcement(1, true));
		announce(peers, 2, true, 0);
		announce(peers, 1, true, 1);
		assertThat(heldAsKnownTo(2)).isEqualTo(1);
	}

	private static ShardAnnouncement announcement(long version, boolean refusing) {
		return new ShardAnnouncement(version, 0, false,
				new ShardAnnouncement.Content(refusing, new BitSet(), new BitSet(), new BitSet(), null));
	}

	private PeerHosts among(int count) {
		List<NodeId> all = IntStream.range(0, count).mapToObj(PeerHostsTests::host).toList();
		return new PeerHosts(
				new Hosts(host(0), false, false, Set.copyOf(all),
						all.stream().collect(Collectors.toMap(NodeId::address, Function.identity())), all),
				Timings.withFactor(4), this.latest::put);
	}

	/** The host holds some shards, and offers them to host 1. */
	private static void announce(PeerHosts peers, int shards, boolean refusing, long now) {
		BitSet held = new BitSet();
		held.set(0, shards);
		peers.update(true, (peer) -> new ShardAnnouncement.Content(refusing, held,
				peer.equals(host(1)) ? held : new BitSet(), new BitSet(), null));
		peers.flush(now);
	}

	private int heldAsKnownTo(int host) {
		return this.latest.get(host(host)).content().held().cardinality();
	}

	private static NodeId host(int number) {
		return new NodeId(new NodeAddress("host-" + number, 1), 1);
	}

}
