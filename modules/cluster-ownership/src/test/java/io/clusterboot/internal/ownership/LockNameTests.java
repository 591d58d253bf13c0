package io.clusterboot.internal.ownership;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockName}. If a name changes, the members of a rolling update do not
 * exclude each other.
 */
class LockNameTests {

	private static final String LONGEST = "k".repeat(255);

	@Test
	void aKeyOfUpTo255CharactersIsTheName() {
		assertThat(Stream.of("", " ", "order ä\n", LONGEST))
			.allSatisfy((key) -> assertThat(LockName.ofKey(key).text()).isEqualTo(key));
	}

	@Test
	void aLongerKeyEndsWithItsHash() {
		assertThat(LockName.ofKey(LONGEST + "1").text())
			.isEqualTo(LONGEST + "#" + "caaabdcca4de73b0bcde842665294c8391ee7389bff009a37c0fecff659bc496");
	}

	@Test
	void differentKeysHaveDifferentNames() {
		String derived = LockName.ofKey(LONGEST + "1").text();
		assertThat(Stream.of(LONGEST, LONGEST + "1", LONGEST + "2", derived, LONGEST + "\uD800", LONGEST + "?")
			.map(LockName::ofKey)).doesNotHaveDuplicates();
	}

}
