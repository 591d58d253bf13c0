package io.clusterboot.internal.publishing;

import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.LoggedLines;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QuorumWarnings}.
 */
class QuorumWarningsTests {

	@RegisterExtension
	private final LoggedLines lines = new LoggedLines(QuorumWarningsTests.class);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			a:1         | SEEDS   | false | true  | WARN Jobs and locks depend on one seed node: if a:1 crashes
			a:1         | WITNESS | false | true  | WARN Jobs and locks depend on one seed node: if a:1 crashes
			a:1 b:1     | SEEDS   | false | true  | WARN Jobs and locks depend on one seed node: if the one of the two
			a:1 b:1     | SEEDS   | false | false | INFO Jobs and locks depend on one seed node
			a:1 b:1     | SEEDS   | true  | true  | WARN clusterboot.quorum.keys-after-expiry is true
			a:1 b:1 c:1 | SEEDS   | true  | false | WARN clusterboot.quorum.keys-after-expiry is true
			""")
	void namesTheRisk(String seeds, QuorumMode mode, boolean keysAfterExpiry, boolean usesKeys, String start) {
		assertThat(log(seeds, mode, keysAfterExpiry, usesKeys)).singleElement().asString().startsWith(start);
	}

	@ParameterizedTest
	@CsvSource({ "'', SEEDS", "'', WITNESS", "a:1 b:1 c:1, SEEDS", "a:1 b:1, WITNESS", "a:1, NONE",
			"localhost:1, SEEDS", "127.0.0.1:1 127.0.0.1:2, SEEDS" })
	void isSilentIfNoCrashMakesKeysWait(String seeds, QuorumMode mode) {
		assertThat(log(seeds, mode, false, true)).isEmpty();
	}

	private List<String> log(String seeds, QuorumMode mode, boolean keysAfterExpiry, boolean usesKeys) {
		ClusterSettings settings = ClusterSettings.builder()
			.seedNodes(Stream.of(seeds.split(" ")).filter((seed) -> !seed.isEmpty()).map(NodeAddress::parse).toList())
			.quorum(QuorumSettings.builder().mode(mode).keysAfterExpiry(keysAfterExpiry).build())
			.build();
		QuorumWarnings.log(this.lines.logger(), settings, usesKeys, "take-over is enabled");
		return this.lines.list.stream().map((line) -> line.getLevel() + " " + line.getFormattedMessage()).toList();
	}

}
