package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.Capability;
import io.clusterboot.internal.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Announcement}. Other builds read its key and its names, so they are
 * spelled out here.
 */
class AnnouncementTests {

	private static final String KEY = "clusterboot.supports";

	private static final String OWN = "announcements,jobs";

	private final List<Output> outputs = new ArrayList<>();

	@Test
	void isAddedToTheEntriesOfTheApplication() {
		Map<String, String> published = publish(Map.of("zone", "eu-1"));
		assertThat(published).isEqualTo(Map.of("zone", "eu-1", KEY, OWN));
		assertThat(Announcement.read(published)).containsExactly(Capability.values());
		assertThat(Announcement.removeFrom(published)).isEqualTo(Map.of("zone", "eu-1"));
		assertThat(this.outputs).isEmpty();
	}

	@Test
	void metadataWithoutItHasNoCapabilities() {
		assertThat(Announcement.read(Map.of("zone", "announcements"))).isEmpty();
	}

	@Test
	void unknownNamesAreIgnored() {
		assertThat(Announcement.read(Map.of(KEY, "later,,announcements,"))).containsExactly(Capability.ANNOUNCEMENTS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ",", "announcements_2", "no announcements" })
	void onlyWholeNamesCount(String value) {
		assertThat(Announcement.read(Map.of(KEY, value))).isEmpty();
	}

	@Test
	void isLeftOutIfItExceedsTheLimitByOneByte() {
		String fitting = "ä" + "x".repeat(Limits.METADATA_BYTES - KEY.length() - OWN.length() - 3);
		assertThat(publish(Map.of("a", fitting))).containsKey(KEY);
		assertThat(this.outputs).isEmpty();
		assertThat(publish(Map.of("ab", fitting))).isEqualTo(Map.of("ab", fitting));
		assertThat(this.outputs).singleElement().asString().contains("WARN", "no room", "by 1 bytes");
	}

	@Test
	void replacesAValueOfTheApplication() {
		assertThat(publish(Map.of(KEY, "later"))).isEqualTo(Map.of(KEY, OWN));
		assertThat(this.outputs).singleElement().asString().contains("WARN", KEY + " is reserved");
	}

	@Test
	void aValueOfTheApplicationIsNotPublishedIfThereIsNoRoom() {
		String rest = "x".repeat(Limits.METADATA_BYTES - KEY.length() - 2);
		assertThat(publish(Map.of(KEY, "y", "a", rest))).containsOnlyKeys("a");
	}

	private Map<String, String> publish(Map<String, String> entries) {
		return Announcement.addTo(entries, this.outputs::add);
	}

}
