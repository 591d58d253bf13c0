package io.clusterboot.internal.spring.cache;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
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
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.crypto.spec.SecretKeySpec;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ValueHash}. */
class ValueHashTests {

	private static List<Object> values() {
		return List.of("1", 1, 1L, new BigDecimal("1.0"), new BigDecimal("1.00"), new byte[] { 1 }, new int[] { 1 },
				DayOfWeek.MONDAY, Instant.EPOCH, new UUID(0, 1), Optional.of(1), Optional.empty(), List.of(1, 2),
				List.of(2, 1), List.of("1, 2"), Set.of(1, 2), new LinkedHashSet<>(List.of(1, 2)),
				new LinkedHashSet<>(List.of(2, 1)), Map.of(1, 2), Map.of(2, 1),
				new HashMap<>(Collections.singletonMap(1, null)), order(1), order(2));
	}

	private static Order order(int amount) {
		Order order = new Order();
		order.lines.add(new Line(order, amount));
		return order;
	}

	@Test
	void isTheSameOnlyForTheSameContent() {
		List<String> hashes = values().stream().map(ValueHash::of).toList();
		assertThat(hashes).doesNotContain(ValueHash.NONE, ValueHash.of(null)).doesNotHaveDuplicates();
		assertThat(values()).map(ValueHash::of).containsExactlyElementsOf(hashes);
	}

	@Test
	void isAbsentForAValueThatCannotBeReadCompletely() {
		Object deep = List.of();
		for (int depth = 0; depth < 10_000; depth++) {
			deep = List.of(deep);
		}
		for (Object value : List.of(List.of(new Object()), Thread.currentThread(), deep,
				Collections.nCopies(10 * ValueHash.MAX_OBJECTS, 1))) {
			assertThat(ValueHash.of(value)).isEqualTo(ValueHash.NONE);
		}
	}

	@Test
	void quickHashIsTheSameOnlyForTheSameContent() {
		List<String> hashes = values().stream()
			.filter((value) -> !(value instanceof List))
			.map(QuickHash.forValues()::of)
			.toList();
		assertThat(hashes).doesNotContain(ValueHash.NONE).doesNotHaveDuplicates();
		assertThat(values()).map(QuickHash.forValues()::of).containsAll(hashes);
		assertThat(List.of(new Object(), Collections.nCopies(10 * QuickHash.MAX_OBJECTS, 1)))
			.map(QuickHash.forValues()::of)
			.containsOnly(ValueHash.NONE);
	}

	@Test
	void quickHashReadsThePlainValuesOfTheJdk() throws Exception {
		List<String> hashes = quickHashesOfJdkValues(1);
		assertThat(hashes).doesNotContain(ValueHash.NONE)
			.isEqualTo(quickHashesOfJdkValues(1))
			.doesNotContainAnyElementsOf(quickHashesOfJdkValues(2));
	}

	private static List<String> quickHashesOfJdkValues(int number) throws Exception {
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
