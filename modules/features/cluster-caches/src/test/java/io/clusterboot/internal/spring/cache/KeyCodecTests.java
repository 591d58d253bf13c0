package io.clusterboot.internal.spring.cache;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import io.clusterboot.internal.spring.cache.CacheMessage.Invalidation;
import org.junit.jupiter.api.Test;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link KeyCodec}, and for the format of an {@link Invalidation}.
 */
class KeyCodecTests {

	private final KeyCodec sender = new KeyCodec();

	private final KeyCodec receiver = new KeyCodec();

	@Test
	void keyArrivesWithItsTypes() {
		List<Object> keys = List.of("", "4:null", "Zoë \uD83D\uDE00\n", 7, 7L, (short) 7, (byte) 7, '7', -0.0,
				Float.NaN, true, new BigDecimal("1.50"), new UUID(1, 2), LocalDate.of(2026, 2, 28), DayOfWeek.MONDAY,
				ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"), SimpleKey.EMPTY,
				new SimpleKey(7, 7L, null, "null"), Arrays.asList("a", null), Size.LARGE,
				new Order(7, List.of(new Order(8, List.of()), Size.LARGE)));
		assertThat(keys).allSatisfy((key) -> {
			this.receiver.shapeOf(key);
			byte[] bytes = CacheMessage.FORMAT
				.encode(new Invalidation("prices", this.sender.encode(key).orElseThrow()));
			assertThat(this.receiver.decode(((Invalidation) CacheMessage.FORMAT.decode("invalidation", bytes)).key()))
				.contains(key);
		});
	}

	@Test
	void keyWhoseCopyWouldDifferIsNotEncoded() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		List<Object> keys = List.of(new Object(), Set.of(1), new SimpleKey(1, new int[] { 1 }), "half \uD83D",
				new Salted("a"), "x".repeat(KeyCodec.MAX_LENGTH), new Order(1, List.of(new Object())), cycle);
		for (Object key : keys) {
			assertThat(this.sender.encode(key)).as(key.getClass().getName()).isEmpty();
		}
	}

	@Test
	void typeThatNoKeyOfTheReceiverContainsIsNotDecoded() {
		String text = this.sender.encode(new Order(7, List.of())).orElseThrow();
		assertThat(this.receiver.decode(text)).isEmpty();
		this.receiver.shapeOf(new Order(8, List.of()));
		assertThat(this.receiver.decode(text)).isPresent();
	}

	@Test
	void keyOfAnotherVersionOfARecordIsNotDecoded() {
		String text = this.receiver.encode(new Order(7, List.of())).orElseThrow();
		assertThat(this.receiver.decode(text.replace("(id,", "(no,"))).isEmpty();
		assertThat(this.receiver.decode(text.replace("14:java.lang.Long", "17:java.lang.Integer"))).isEmpty();
	}

	@Test
	void malformedKeyIsNotDecoded() {
		assertThat(List.of("x", "4:null", "-1:", "99:a", "4:list10:2000000000", "4:list1:1".repeat(900),
				"14:java.lang.Long1:x", "14:java.lang.Long1:1rest", "16:java.lang.Thread1:0"))
			.allSatisfy((text) -> assertThat(this.receiver.decode(text)).isEmpty());
	}

	@Test
	void malformedOrUnknownMessageIsAnErrorAndThusAGap() {
		byte[] valid = CacheMessage.FORMAT.encode(Invalidation.ofAllKeys("prices"));
		assertThatRuntimeException().isThrownBy(() -> CacheMessage.FORMAT.decode("later", valid));
		assertThatRuntimeException()
			.isThrownBy(() -> CacheMessage.FORMAT.decode("invalidation", Arrays.copyOf(valid, 6)));
	}

	private enum Size {

		LARGE {

			@Override
			public String toString() {
				return "L";
			}

		}

	}

	private record Order(long id, List<Object> parts) {

	}

	private record Salted(String text) {

		Salted {
			text = text + "!";
		}

	}

}
