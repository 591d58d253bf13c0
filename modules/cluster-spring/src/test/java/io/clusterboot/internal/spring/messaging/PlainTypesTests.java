package io.clusterboot.internal.spring.messaging;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.clusterboot.messaging.MessageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.ext.javatime.deser.LocalDateTimeDeserializer;
import tools.jackson.databind.ext.javatime.ser.LocalDateTimeSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests which events are sent without being read back. */
class PlainTypesTests {

	private static final LocalDateTime MINUTE = LocalDateTime.of(2030, 5, 6, 7, 8);

	private static final Order FIRST = new Order(List.of(new Line("a", List.of("b", "c"), MINUTE, Size.SMALL)));

	@Test
	void nestedRecordsAreReadBackUntilEachHasArrivedOnce() {
		MessageCodec checked = new JsonCodec(new JsonMapper()).checked();
		Order empty = new Order(List.of());
		List<Order> events = List.of(empty, empty, FIRST, FIRST, empty);
		Order.created.set(0);
		events.forEach(checked::encode);
		assertThat(Order.created).hasValue(3);
	}

	@ParameterizedTest
	@ValueSource(classes = { Order.class, Simple.class, Tree.class, Size.class })
	void recordsAndListsOfSimpleValuesArePlain(Class<?> type) {
		JsonMapper snakeCase = JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();
		assertThat(new PlainTypes(new JsonCodec(new JsonMapper())).recordsOf(type)).isPresent();
		assertThat(new PlainTypes(new JsonCodec(snakeCase)).recordsOf(type)).isPresent();
	}

	@ParameterizedTest
	@ValueSource(classes = { Untyped.class, Patterned.class, Inheriting.class, Renaming.class, Merged.class, Box.class,
			Object.class })
	void whatMayChangeIsNotPlain(Class<?> type) {
		assertThat(new PlainTypes(new JsonCodec(new JsonMapper())).recordsOf(type)).isEmpty();
	}

	static Stream<Arguments> settingsThatChangeOnlySomeValues() {
		DateTimeFormatter minutes = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
		Line seconds = new Line("a", List.of("b", "c"), MINUTE.plusSeconds(1), Size.SMALL);
		Line untagged = new Line("a", null, MINUTE, Size.SMALL);
		return Stream
			.of(Arguments.of(JsonMapper.builder()
				.addModule(new SimpleModule().addSerializer(LocalDateTime.class, new LocalDateTimeSerializer(minutes))
					.addDeserializer(LocalDateTime.class, new LocalDateTimeDeserializer(minutes))), seconds),
					Arguments.of(
							JsonMapper.builder()
								.withConfigOverride(LocalDateTime.class,
										(times) -> times.setFormat(JsonFormat.Value.forPattern("yyyy-MM-dd HH:mm"))),
							seconds),
					Arguments.of(
							JsonMapper.builder()
								.withConfigOverride(List.class,
										(lists) -> lists
											.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))),
							untagged),
					Arguments.of(
							JsonMapper.builder()
								.changeDefaultNullHandling((nulls) -> nulls.withContentNulls(Nulls.SKIP)),
							new Line("a", Arrays.asList("b", null), MINUTE, Size.SMALL)),
					Arguments.of(
							JsonMapper.builder()
								.withConfigOverride(String.class,
										(texts) -> texts
											.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))),
							new Line(null, List.of("b", "c"), MINUTE, Size.SMALL)));
	}

	@ParameterizedTest
	@MethodSource("settingsThatChangeOnlySomeValues")
	void aLaterEventThatWouldChangeIsRefused(JsonMapper.Builder settings, Line later) {
		MessageCodec checked = new JsonCodec(settings.build()).checked();
		checked.encode(FIRST);
		assertThatIllegalArgumentException().isThrownBy(() -> checked.encode(new Order(List.of(later))))
			.withMessageContaining(".lines[].");
	}

	record Order(List<Line> lines) {

		static final AtomicInteger created = new AtomicInteger();

		Order {
			created.incrementAndGet();
		}

	}

	record Line(String name, List<String> tags, LocalDateTime due, Size size) {
	}

	enum Size {

		SMALL, LARGE

	}

	record Simple(long id, Long parentId, int count, short small, byte tiny, boolean paid, double weight, Float share,
			BigDecimal price, UUID key, Instant at, LocalDate day, LocalTime time, OffsetDateTime offset,
			Duration duration) {
	}

	record Tree(String name, List<Tree> children) {
	}

	record Untyped(List<Object> values) {
	}

	/** The annotation reaches the field, and not this accessor. */
	record Patterned(@JsonFormat(pattern = "HH:mm") LocalTime time) {

		@Override
		public LocalTime time() {
			return this.time;
		}

	}

	interface Timed {

		@JsonFormat(pattern = "HH:mm")
		LocalTime time();

	}

	record Inheriting(LocalTime time) implements Timed {
	}

	@JsonNaming(PropertyNamingStrategies.LowerCaseStrategy.class)
	record Renaming(String name) {
	}

	enum Merged {

		@JsonProperty("same")
		ONE,

		@JsonProperty("same")
		TWO

	}

	record Box<T>(T value) {
	}

}
