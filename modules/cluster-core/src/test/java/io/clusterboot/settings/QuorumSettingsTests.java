package io.clusterboot.settings;

import java.time.Duration;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the defaults and the validation of {@link QuorumSettings} and
 * {@link DowningSettings}.
 */
class QuorumSettingsTests {

	@Test
	void byDefaultTheSeedNodesVoteAndVotesExpire() {
		QuorumSettings quorum = ClusterSettings.builder().build().quorum();
		assertThat(quorum.mode()).isEqualTo(QuorumMode.SEEDS);
		assertThat(quorum.expireAfter()).isEqualTo(Duration.ofMinutes(10));
		assertThat(quorum.crashExpireAfter()).isEqualTo(Duration.ofSeconds(30));
	}

	@Test
	void theExpiryOfVotesCanBeDisabled() {
		assertThat(QuorumSettings.builder().expireAfter(null).build().expireAfter()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "29, 30, clusterboot.quorum.expire-after", "604801, 30, clusterboot.quorum.expire-after",
			"600, 4, clusterboot.quorum.crash-expire-after", "600, 86401, clusterboot.quorum.crash-expire-after" })
	void expiryTimesOutOfRangeAreRejectedWithTheirProperty(long expireAfter, long crashExpireAfter, String property) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> QuorumSettings.builder()
				.expireAfter(Duration.ofSeconds(expireAfter))
				.crashExpireAfter(Duration.ofSeconds(crashExpireAfter))
				.build())
			.satisfies((failure) -> assertThat(failure.property()).isEqualTo(property));
	}

	@ParameterizedTest
	@CsvSource({ "0, 2, clusterboot.downing.stable-after", "3601, 2, clusterboot.downing.stable-after",
			"10, -1, clusterboot.downing.crash-stable-after", "10, 3601, clusterboot.downing.crash-stable-after" })
	void downingTimesOutOfRangeAreRejectedWithTheirProperty(long stableAfter, long crashStableAfter, String property) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> DowningSettings.builder()
				.stableAfter(Duration.ofSeconds(stableAfter))
				.crashStableAfter(Duration.ofSeconds(crashStableAfter))
				.build())
			.satisfies((failure) -> assertThat(failure.property()).isEqualTo(property));
	}

	@Test
	void aNodeWithoutSeedNodesIsItsOwnSeedNode() {
		NodeAddress own = new NodeAddress("10.0.0.1", 7946);
		NodeAddress seed = new NodeAddress("10.0.0.2", 7946);
		ClusterSettings alone = ClusterSettings.builder().address(own).build();
		assertThat(alone.groupSettings().seedNodes()).containsExactly(own);
		ClusterSettings other = alone.toBuilder().seedNodes(List.of(seed)).build();
		assertThat(other.groupSettings().seedNodes()).containsExactly(seed);
	}

}
