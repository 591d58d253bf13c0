package io.clusterboot.internal.spring.cache;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.crypto.spec.SecretKeySpec;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link QuickHash}. */
class QuickHashTests {

	private static List<Object> values() {
		return List.of("1", 1, 1L, new BigDecimal("1.0"), new BigDecimal("1.00"), new byte[] { 1 }, new int[] { 1 },
				DayOfWeek.MONDAY, Instant.EPOCH, new UUID(0, 1), Optional.of(1), Optional.empty(), List.of(1, 2),
				List.of(2, 1), List.of("1, 2"), Set.of(1, 2), new LinkedHashSet<>(List.of(1, 2)),
				new LinkedHashSet<>(List.of(2, 1)), Map.of(1, 2), Map.of(2, 1),
				new HashMap<>(Collections.singletonMap(1, null)), order(1), order(2), List.of(), Set.of(), Map.of(),
				new ArrayDeque<>(List.of(1, 2)), new TreeSet<>(Set.of(1, 2)), new TreeMap<>(Map.of(1, 2)));
	}

	private static Order order(int amount) {
		Order order = new Order();
		order.lines.add(new Line(order, amount));
		return order;
	}

	@Test
	void isTheSameOnlyForTheSameContent() {
		List<String> hashes = values().stream().map(QuickHashTests::hashOf).toList();
		assertThat(hashes).doesNotContain(QuickHash.NONE, hashOf(null)).doesNotHaveDuplicates();
		assertThat(values()).map(QuickHashTests::hashOf).containsExactlyElementsOf(hashes);
	}

	@Test
	void isAbsentForAValueThatCannotBeReadCompletely() {
		Object deep = List.of();
		for (int depth = 0; depth < 10_000; depth++) {
			deep = List.of(deep);
		}
		for (Object value : List.of(List.of(new Object()), Thread.currentThread(), deep,
				Collections.nCopies(10 * QuickHash.MAX_OBJECTS, 1))) {
			assertThat(hashOf(value)).isEqualTo(QuickHash.NONE);
		}
	}

	@Test
	void tellsToWhichParentAnObjectThatOccursTwiceBelongs() {
		Order one = order(1);
		Order two = order(1);
		two.lines.add(new Line(two, 2));
		assertThat(hashOf(List.of(one, two, one.lines.get(0))))
			.isNotEqualTo(hashOf(List.of(one, two, two.lines.get(0))));
	}

	@Test
	void readsAValueInWhichEachObjectOccursManyTimes() {
		Object shared = 1;
		for (int depth = 0; depth < 100; depth++) {
			shared = List.of(shared, shared);
		}
		assertThat(hashOf(shared)).isNotEqualTo(QuickHash.NONE);
	}

	@Test
	void isThatOfTheReleaseForCommonValuesAndForKeys() {
		assertThat(hashOf(List.of("a", 1, Set.of(2L), Map.of("b", Optional.of(Instant.EPOCH)), new String[] { "c" },
				new int[] { 3 }, List.of())))
			.isEqualTo("~763dd4ef74908502");
		assertThat(QuickHash.forKeys().of(List.of(Set.of(), new LinkedHashSet<>(List.of(1)))))
			.isEqualTo("~bd1d946d66f51445");
	}

	private static String hashOf(Object value) {
		return QuickHash.forValues().of(value);
	}

	@Test
	void readsThePlainValuesOfTheJdk() throws Exception {
		List<String> hashes = hashesOfJdkValues(1);
		assertThat(hashes).doesNotContain(QuickHash.NONE)
			.isEqualTo(hashesOfJdkValues(1))
			.doesNotContainAnyElementsOf(hashesOfJdkValues(2));
	}

	private static List<String> hashesOfJdkValues(int number) throws Exception {
		byte[] bytes = { 127, 0, 0, (byte) number };
		return Stream
			.of(Pattern.compile("a", number), new SecretKeySpec(bytes, "AES"), ByteBuffer.wrap(bytes),
					InetAddress.getByAddress(bytes), TimeZone.getTimeZone("GMT+" + number),
					new GregorianCalendar(2020, 1, number),
					new AtomicReference<>(new SharedCacheTests.Shelf(1, "", number)))
			.map(QuickHash.forValues()::of)
			.toList();
	}

	/** Like an entity, it does not compare its content. */
	static final class Order {

		final List<Line> lines = new ArrayList<>();

	}

	record Line(Order order, int amount) {
	}

}
