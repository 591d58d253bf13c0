package io.clusterboot.internal.gossip;

import java.util.List;
import java.util.Random;

import io.clusterboot.internal.state.Some;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests two nodes that are connected by an {@link Outbox} at each end of a link.
 */
class OutboxLinkTests {

	@Property(tries = 200)
	void twoNodesConvergeAndThenSendNothing(@ForAll long seed) {
		Random random = new Random(seed);
		Writers writers = new Writers(8, random);
		List<GossipPeer> both = List.of(new GossipPeer(Some.node(1), Writers.established(8)),
				new GossipPeer(Some.node(2), Writers.established(8)));
		for (long now = 0; now < 1000; now++) {
			int turn = random.nextInt(2);
			GossipPeer peer = both.get(turn);
			if (now < 500 && random.nextInt(5) == 0) {
				peer.write(writers, now);
			}
			if (now >= 500 || random.nextInt(5) == 0) {
				peer.read(now);
			}
			peer.flush(both.get(1 - turn), now);
			assertThat(peer.sent - peer.acknowledged).isBetween(0L, 1L);
		}
		assertThat(both.get(0).tables.digest()).isEqualTo(both.get(1).tables.digest());
		assertThat(both.get(0).seen).isEqualTo(both.get(1).seen);
		for (GossipPeer peer : both) {
			assertThat(peer.sentRecords).isLessThanOrEqualTo(peer.writtenRecords);
			assertThat(peer.sent).isEqualTo(peer.acknowledged);
			assertThat(peer.outbox.dueAt(GossipPeer.BATCH)).isEqualTo(Long.MAX_VALUE);
			assertThat(peer.inbox).isEmpty();
		}
	}

}
