package io.clusterboot.internal.gossip;

import io.clusterboot.internal.gossip.DigestComparison.Result;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DigestComparison}.
 */
class DigestComparisonTests {

	private static final Digest OWN = digest(0, 0);

	private final DigestComparison comparison = new DigestComparison();

	@Test
	void theFirstDifferenceOnALinkCountsAtOnce() {
		assertThat(compare(digest(1, 0), 0)).isEqualTo(Result.DIFFERENT_FROM_THE_START);
	}

	@Test
	void aLaterDifferenceCountsWhenNeitherSideChanges() {
		assertThat(compare(OWN, 0)).isEqualTo(Result.EQUAL);
		assertThat(compare(digest(1, 0), 1000)).isEqualTo(Result.CHANGING);
		assertThat(compare(digest(1, 0), 2000)).isEqualTo(Result.LASTING_DIFFERENCE);
		this.comparison.onReconciliation(2000);
		assertThat(compare(digest(1, 0), 2100)).isEqualTo(Result.CHANGING);
	}

	@Test
	void aLoadThatWaitsForItsFrameIsNoDifference() {
		compare(OWN, 0);
		compare(digest(0, 1), 1000);
		assertThat(compare(digest(0, 1), 1000 + Outbox.MAX_LOAD_DELAY_MS)).isEqualTo(Result.CHANGING);
		assertThat(compare(digest(0, 1), 4000)).isEqualTo(Result.LASTING_DIFFERENCE);
	}

	@Test
	void continuousChangesHideADifferenceForAMinute() {
		compare(OWN, 0);
		for (int second = 1; second <= 60; second++) {
			assertThat(compare(digest(second, 0), second * 1000L)).isEqualTo(Result.CHANGING);
		}
		assertThat(compare(digest(61, 0), 61_000)).isEqualTo(Result.LASTING_DIFFERENCE);
	}

	private Result compare(Digest peer, long now) {
		return this.comparison.compare(OWN, peer, now);
	}

	private static Digest digest(long members, long data) {
		return new Digest(new Fingerprint(0, members), Fingerprint.ZERO, new Fingerprint(0, data));
	}

}
