package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.Capability;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link Announcement}. Other builds read its key and its names, so they are
 * spelled out here.
 */
class AnnouncementTests {

	private static final String KEY = "clusterboot.supports";

	/** A released node chooses the hub of topics only among members with "quiet". */
	private static final String OWN = "announcements,jobs,succession,standby,quiet";

	private final List<Output> outputs = new ArrayList<>();

	@Test
	void isAddedToTheEntriesOfTheApplication() {
		Map<String, String> published = publish(Map.of("zone", "eu-1"));
		assertThat(published).isEqualTo(Map.of("zone", "eu-1", KEY, OWN));
		assertThat(Announcement.read(published)).containsExactly(Capability.values());
		assertThat(Announcement.removeFrom(published)).isEqualTo(Map.of("zone", "eu-1"));
		assertThat(this.outputs).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "127.0.0.1, 127.0.0.1, 7946, false", "localhost, 127.0.0.1, 7946, false",
			"127.0.0.1, 0.0.0.0, 7946, true", "127.0.0.1, 127.0.0.2, 7946, true", "localhost, localhost, 7000, true",
			"10.0.0.5, 0.0.0.0, 7000, false" })
	void statesThatALoopbackAddressIsForwarded(String host, String bindHost, int bindPort, boolean forwarded) {
		ClusterSettings settings = ClusterSettings.builder()
			.address(new NodeAddress(host, 7946))
			.bindHost(bindHost)
			.bindPort(bindPort)
			.build();
		Map<String, String> published = Announcement.addTo(Map.of(), Announcement.initialFlags(settings), 1, List.of(),
				this.outputs::add);
		assertThat(published).containsEntry(KEY, forwarded ? OWN + ",+forwarded" : OWN);
		assertThat(Announcement.has(published, Announcement.Flag.FORWARDED)).isEqualTo(forwarded);
		assertThat(Announcement.read(published)).containsExactly(Capability.values());
	}

	@Test
	void ipAddressesFollowTheFlagsAndOutlastTheirChange() {
		List<String> addresses = List.of("10.0.0.5", "fd00::5");
		Map<String, String> published = Announcement.withFlags(
				Announcement.addTo(Map.of(), Set.of(), 1, addresses, this.outputs::add),
				Set.of(Announcement.Flag.KEYS_WAIT));
		assertThat(published).containsEntry(KEY, OWN + ",+keys-wait,@10.0.0.5,@fd00::5");
		assertThat(Announcement.ipAddresses(published)).isEqualTo(addresses);
		assertThat(Announcement.read(published)).containsExactly(Capability.values());
		assertThat(Announcement.ipAddresses(Map.of(KEY, ",@10.0.0.5".repeat(400)))).hasSize(Limits.IP_ADDRESSES);
	}

	@Test
	void theTimeoutFactorOutlastsAChangeOfTheFlagsAndCountsOnlyIfItIsValid() {
		Map<String, String> published = Announcement.withFlags(
				Announcement.addTo(Map.of(), Set.of(), 10, List.of("10.0.0.5"), this.outputs::add),
				Set.of(Announcement.Flag.KEYS_WAIT));
		assertThat(published).containsEntry(KEY, OWN + ",+keys-wait,*10,@10.0.0.5");
		assertThat(Announcement.timeoutFactor(published)).isEqualTo(10);
		assertThat(Announcement.timeoutFactor(Map.of(KEY, OWN + ",*40"))).isEqualTo(1);
		assertThat(Announcement.timeoutFactor(Map.of())).isEqualTo(1);
	}

	@Test
	void theLongestAnnouncementFitsNextToFullMetadata() {
		List<String> addresses = Collections.nCopies(Limits.IP_ADDRESSES, "fd00:1111:2222:3333:4444:5555:6666:7777");
		Map<String, String> full = Map.of("a", "x".repeat(MetadataRoom.APPLICATION_BYTES - 1), "clusterboot.entities",
				"x".repeat(424));
		Map<String, String> published = Announcement.withOffers(Announcement.addTo(full,
				Set.of(Announcement.Flag.values()), Validity.MAX_FACTOR, addresses, this.outputs::add), "12345678");
		assertThat(Announcement.ipAddresses(published)).isEqualTo(addresses);
		assertThatNoException().isThrownBy(() -> MetadataRoom.check("metadata", published));
	}

	@Test
	void theDigestOfTheOffersComesLastAndIsReplaced() {
		Map<String, String> published = Announcement.withFlags(publish(Map.of()), Set.of(Announcement.Flag.FORWARDED));
		published = Announcement.withOffers(Announcement.withOffers(published, "earlier1"), "present2");
		assertThat(published).containsEntry(KEY, OWN + ",+forwarded,#present2");
		assertThat(Announcement.offers(published)).isEqualTo("present2");
		assertThat(Announcement.offers(Map.of(KEY, OWN + ",#present2,later"))).isEqualTo("present2");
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
	void replacesAValueOfTheApplication() {
		assertThat(publish(Map.of(KEY, "later"))).isEqualTo(Map.of(KEY, OWN));
		assertThat(this.outputs).singleElement().asString().contains("WARN", KEY + " is reserved");
	}

	private Map<String, String> publish(Map<String, String> entries) {
		return Announcement.addTo(entries, Set.of(), 1, List.of(), this.outputs::add);
	}

}
