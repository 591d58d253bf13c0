package com.example.contract.messaging;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.example.contract.Members;
import io.clusterboot.messaging.MessageName;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.ImportClusterServices;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A payload arrives at another member as it was sent, or is refused: as a message, as the
 * argument and the answer of a service or an entity, and as an event.
 */
@Tag("slow")
@SuppressWarnings("JavaUtilDate")
class PayloadContractTests {

	private static final long SEED = 109;

	@RegisterExtension
	final Members members = new Members();

	@ParameterizedTest
	@ValueSource(strings = { "default-property-inclusion=always",
			"default-property-inclusion=non_empty time-zone=America/Lima date-format=yyyy-MM-dd "
					+ "write.write-bigdecimal-as-plain=true serialization.order-map-entries-by-keys=true",
			"default-property-inclusion=non_default property-naming-strategy=SNAKE_CASE "
					+ "datatype.datetime.write-dates-as-timestamps=true "
					+ "datatype.datetime.write-durations-as-timestamps=true "
					+ "datatype.datetime.write-date-timestamps-as-nanoseconds=false" })
	void valuesOfTheJdkArriveInEachWay(String settings) {
		String[] properties = ("spring.jackson." + settings.replace(" ", " spring.jackson.")).split(" ");
		Queue<Values> events = this.members.start(Receiver.class, properties).getBean(Receiver.class).events;
		ApplicationContext sender = this.members.start(Sender.class, properties);
		Random random = new Random(SEED);
		for (int i = 0; i < 50; i++) {
			Values sent = Values.random(random);
			sender.publishEvent(sent);
			Members.await(() -> !events.isEmpty());
			Map<String, Values> received = Map.of("event", events.remove(), "message",
					sender.getBean(ClusterTemplate.class).anyMember().askAndWait("echo", sent, Values.class), "service",
					sender.getBean(EchoService.class).echo(sent), "entity",
					sender.getBean(ClusterEntities.class).get(EchoEntity.class, "a").echo(sent));
			// The string also shows the order of sets and maps.
			assertThat(received).allSatisfy((way, values) -> assertThat(values).as("%s with the seed %d", way, SEED)
				.hasToString(sent.toString())
				.isEqualTo(sent));
		}
	}

	@Test
	void aRenamedFieldOfAnArgumentOrAnAnswerIsMalformed() {
		this.members.start(Receiver.class);
		ApplicationContext sender = this.members.start(Sender.class);
		var receiver = sender.getBean(ClusterTemplate.class).anyMember();
		FormerOrders service = sender.getBean(FormerOrders.class);
		FormerCart entity = sender.getBean(ClusterEntities.class).get(FormerCart.class, "a");
		Former.Order order = new Former.Order(BigDecimal.TEN);
		List<ThrowingCallable> calls = List.of(() -> receiver.askAndWait("place", order, String.class),
				() -> receiver.askAndWait("last", "a", Former.Order.class), () -> service.place(order), service::last,
				() -> entity.place(order), entity::last);
		assertThat(calls).allSatisfy((call) -> assertThatExceptionOfType(UndeliveredException.class).isThrownBy(call)
			.extracting(UndeliveredException::reason)
			.isEqualTo(Reason.MALFORMED));
	}

	@ClusterWide
	record Values(Times times, long count, double ratio, float weight, char letter, String text, BigDecimal amount,
			BigInteger large, UUID id, URI link, Path file, Locale locale, Currency currency, Optional<String> note,
			OptionalLong limit, List<Short> list, Set<String> set, Map<Long, BigDecimal> prices,
			Map<ZonedDateTime, OffsetDateTime> flights) {

		static Values random(Random random) {
			Set<String> set = new LinkedHashSet<>();
			Map<Long, BigDecimal> prices = new LinkedHashMap<>();
			for (int i = random.nextInt(5); i > 0; i--) {
				set.add(text(random));
				prices.put(random.nextLong(), amount(random));
			}
			return new Values(Times.random(random), random.nextLong() >> random.nextInt(64),
					oneOf(random, random.nextGaussian(), -0.0, Double.NaN, Double.MIN_VALUE, Double.NEGATIVE_INFINITY),
					random.nextFloat(), (char) random.nextInt(0xD800), oneOf(random, text(random), " a ", null),
					amount(random), new BigInteger(100, random), new UUID(random.nextLong(), random.nextLong()),
					URI.create("urn:page:" + random.nextInt()), Path.of(oneOf(random, "in/a b.txt", "/var/a:b")),
					oneOf(random, Locale.JAPAN, Locale.ROOT, Locale.forLanguageTag("zh-Hant-TW")),
					Currency.getInstance(oneOf(random, "JPY", "EUR")),
					Optional.ofNullable(oneOf(random, text(random), null)),
					oneOf(random, OptionalLong.empty(), OptionalLong.of(random.nextLong())),
					oneOf(random, List.of(), List.of((short) random.nextInt())), set, prices,
					Map.of(Times.zoned(random), Times.zoned(random).toOffsetDateTime()));
		}

		private static String text(Random random) {
			int[] letters = random.ints(random.nextInt(4), 0, 0xD800).toArray();
			return new String(letters, 0, letters.length) + oneOf(random, "", "\"\\\n", "\uD83D\uDE00", "null");
		}

		private static BigDecimal amount(Random random) {
			return new BigDecimal(new BigInteger(random.nextInt(90), random).multiply(BigInteger.TEN),
					random.nextInt(-5, 25));
		}

	}

	record Times(Instant instant, ZonedDateTime zoned, OffsetDateTime offset, OffsetTime offsetTime,
			LocalDateTime local, LocalDate day, LocalTime time, Year year, YearMonth yearMonth, MonthDay monthDay,
			Month month, DayOfWeek weekday, ZoneId zone, Duration duration, Period period, Date date,
			java.sql.Date sqlDate, Timestamp timestamp) {

		static Times random(Random random) {
			ZonedDateTime at = zoned(random);
			return new Times(at.toInstant(), at, at.toOffsetDateTime(), at.toOffsetDateTime().toOffsetTime(),
					at.toLocalDateTime(), at.toLocalDate(), at.toLocalTime(), Year.from(at), YearMonth.from(at),
					MonthDay.from(at), at.getMonth(), at.getDayOfWeek(), at.getZone(),
					Duration.ofNanos(random.nextLong()), Period.of(random.nextInt(9), 14, -random.nextInt(40)),
					Date.from(at.toInstant()), java.sql.Date.valueOf(at.toLocalDate()), Timestamp.from(at.toInstant()));
		}

		static ZonedDateTime zoned(Random random) {
			int nanos = oneOf(random, 0, 120_000_000, random.nextInt(1_000_000_000));
			return Instant.ofEpochSecond(random.nextLong(-2_000_000_000L, 5_000_000_000L), nanos)
				.atZone(ZoneId.of(oneOf(random, "Europe/Paris", "Asia/Kathmandu", "UTC", "Z", "-03:30")));
		}

	}

	@SafeVarargs
	private static <T> T oneOf(Random random, T... values) {
		return values[random.nextInt(values.length)];
	}

	record Order(BigDecimal discount) {
	}

	interface Former {

		record Order(BigDecimal rebate) {
		}

	}

	@ClusterExchange
	interface EchoService {

		Values echo(Values values);

	}

	interface EchoEntity {

		Values echo(Values values);

	}

	@ClusterExchange
	interface Orders {

		void place(Order order);

		Order last();

	}

	@ClusterExchange("Orders")
	interface FormerOrders {

		void place(Former.Order order);

		Former.Order last();

	}

	interface Cart {

		void place(Order order);

		Order last();

	}

	@MessageName("Cart")
	interface FormerCart {

		void place(Former.Order order);

		Former.Order last();

	}

	static class Work {

		public Values echo(Values values) {
			return values;
		}

		public void place(Order order) {
			throw new IllegalStateException("Handled " + order);
		}

		public Order last() {
			return new Order(BigDecimal.ONE);
		}

	}

	@ClusterEntity(EchoEntity.class)
	static class Echoing extends Work implements EchoEntity {

	}

	@ClusterEntity(Cart.class)
	static class StoredCart extends Work implements Cart {

	}

	@Import({ Echoing.class, StoredCart.class })
	@ImportAutoConfiguration(JacksonAutoConfiguration.class)
	static class Receiver extends Work implements EchoService, Orders {

		final Queue<Values> events = new ConcurrentLinkedQueue<>();

		@EventListener
		void onEvent(Values event) {
			this.events.add(event);
		}

		@ClusterListener("echo")
		Values onEcho(Values values) {
			return values;
		}

		@ClusterListener("place")
		String onPlace(Order order) {
			return order.toString();
		}

		@ClusterListener("last")
		Order onLast(String customer) {
			return last();
		}

	}

	@ImportClusterServices({ EchoService.class, FormerOrders.class })
	@ImportAutoConfiguration(JacksonAutoConfiguration.class)
	static class Sender {

	}

}
