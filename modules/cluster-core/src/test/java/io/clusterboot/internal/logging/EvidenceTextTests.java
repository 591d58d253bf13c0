package io.clusterboot.internal.logging;

import java.util.List;

import io.clusterboot.Evidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EvidenceText}.
 */
class EvidenceTextTests {

	@ParameterizedTest
	@EnumSource(Evidence.class)
	void hasWordsForEachEvidence(Evidence evidence) {
		assertThat(EvidenceText.of(evidence.name(), List.of("a:1"))).doesNotContain(evidence.name())
			.endsWith(", reported by [a:1]");
	}

	@Test
	void namesTheEvidenceOfALaterVersion() {
		assertThat(EvidenceText.of("FROZEN", "a:1")).isEqualTo("FROZEN, reported by a:1");
	}

}
