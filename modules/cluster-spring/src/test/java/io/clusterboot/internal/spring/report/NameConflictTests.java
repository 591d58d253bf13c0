package io.clusterboot.internal.spring.report;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NameConflict}.
 */
class NameConflictTests {

	@Test
	void versionsOfOneApplicationDoNotConflict() {
		assertThat(between(List.of(job("Old"), job("New")), List.of(job()))).isEmpty();
	}

	@Test
	void applicationsAgreeWhileTheyHaveAVersionInCommon() {
		assertThat(between(List.of(job("Old"), job("New")), List.of(job("Old")))).isEmpty();
		assertThat(between(List.of(job("New")), List.of(job("Old")))).hasSize(1);
	}

	@Test
	void furtherCodeUnderASharedNameConflicts() {
		assertThat(between(List.of(job("Shared", "Own")), List.of(job("Shared"))).get(0).describe())
			.contains("'purge' is Own + Shared in 'a', and Shared in 'b'");
	}

	@Test
	void namesOfOtherKindsDoNotConflict() {
		OfferList event = new OfferList(List.of(new Offer(Kind.EVENT, "purge", "Event")));
		assertThat(between(List.of(job("Job")), List.of(event))).isEmpty();
	}

	@Test
	void findsThousandsOfConflicts() {
		assertThat(between(List.of(many("One")), List.of(many("Other")))).hasSize(5000);
	}

	private static List<NameConflict> between(List<OfferList> one, List<OfferList> other) {
		return NameConflict.among(Map.of("a", one, "b", other));
	}

	private static OfferList job(String... code) {
		return new OfferList(Stream.of(code).map((each) -> new Offer(Kind.JOB, "purge", each)).toList());
	}

	private static OfferList many(String code) {
		return new OfferList(IntStream.range(0, 5000).mapToObj((i) -> new Offer(Kind.JOB, "job" + i, code)).toList());
	}

}
