package io.clusterboot.internal.spring.messaging;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.clusterboot.internal.topics.IncompleteMessageException;
import io.clusterboot.messaging.MessageCodec;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ExactJsonCodec}. A plain {@link JsonCodec} stands for a member of an
 * older version.
 */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings({ "JavaUtilDate", "JdkObsolete", "ArrayRecordComponent", "UnusedVariable", "UnusedMethod",
		"NullOptional" })
class ExactJsonCodecTests {

	private static final JsonCodec PLAIN = new JsonCodec(new JsonMapper());

	private static final Instant NOW = Instant.parse("2030-05-06T07:08:09.123456789Z");

	private static final Values VALUES = new Values(7L, "", List.of(), Map.of("none", List.of()), 0,
			new BigDecimal("1E+3"), NOW, Duration.ofNanos(5), Date.from(NOW));

	static Stream<UnaryOperator<JsonMapper.Builder>> settings() {
		return Stream.of((mapper) -> mapper, (mapper) -> including(mapper, Include.NON_EMPTY),
				(mapper) -> including(mapper, Include.NON_DEFAULT),
				(mapper) -> mapper.disable(SerializationFeature.WRITE_EMPTY_JSON_ARRAYS),
				(mapper) -> mapper.defaultDateFormat(new SimpleDateFormat("yyyy-MM-dd", Locale.ROOT)),
				(mapper) -> mapper.defaultTimeZone(TimeZone.getTimeZone("America/Lima")),
				(mapper) -> mapper.enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN),
				(mapper) -> mapper
					.enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS, DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
					.disable(DateTimeFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS,
							DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS),
				(mapper) -> including(mapper, Include.NON_EMPTY)
					.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
					.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
					.addModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance)));
	}

	private static JsonMapper.Builder including(JsonMapper.Builder mapper, Include include) {
		return mapper.changeDefaultPropertyInclusion((value) -> JsonInclude.Value.construct(include, include));
	}

	@ParameterizedTest
	@MethodSource("settings")
	void settingsForTheWebChangeNothingAndOlderMembersReadTheJson(UnaryOperator<JsonMapper.Builder> settings) {
		JsonCodec older = new JsonCodec(settings.apply(JsonMapper.builder()).build());
		MessageCodec exact = older.exact();
		assertThat(copy(VALUES, exact, exact)).isEqualTo(VALUES);
		assertThat(copy(VALUES, exact, older)).isEqualTo(VALUES);
		for (String zone : List.of("Europe/Paris", "UTC", "Z", "+09:00")) {
			Times times = new Times(NOW.atZone(ZoneId.of(zone)).toOffsetDateTime(), NOW.atZone(ZoneId.of(zone)));
			assertThat(copy(times, exact, exact)).isEqualTo(times);
			assertThat(copy(times, exact, older).zonedTime()).isEqualTo(times.zonedTime());
		}
		for (Price price : List.of(new Price("A", null), new Price("A", "sale"))) {
			assertThat(copy(price, older, exact)).isEqualTo(price);
			assertThat(exact.encode(price)).isEqualTo(older.encode(price));
		}
	}

	@Test
	void finalFieldsAndAccessorsWithoutGetArrive() {
		Locked event = new Locked("bob", "fraud");
		assertThat(copy(event)).usingRecursiveComparison().isEqualTo(event);
		assertThat(copy(event, PLAIN.exact(), PLAIN).user()).isEqualTo("bob");
	}

	@Test
	void aNativeImageHasTheHintsForThem() throws Exception {
		RuntimeHints hints = new RuntimeHints();
		new PayloadHints(hints.reflection()).register(Locked.class);
		assertThat(hints)
			.matches(RuntimeHintsPredicates.reflection().onFieldAccess(Stamped.class.getDeclaredField("id")))
			.matches(RuntimeHintsPredicates.reflection().onMethodInvocation(Locked.class.getDeclaredMethod("user")));
	}

	@Test
	void aValueThatWouldChangeWarnsOnceWithItsPathOrFailsIfTheCodecIsStrict(CapturedOutput output) {
		record Loose(List<Map<String, Object>> rows) {
		}
		record Rounded(@JsonFormat(pattern = "yyyy-MM-dd HH:mm") LocalDateTime at) {
		}
		record Widened(Set<Stamped> causes) {
		}
		assertFails(new Loose(List.of(Map.of("id", 7L, "count", 1))),
				"Loose.rows[][] would change from Long to Integer");
		assertFails(new Loose(List.of(Map.of("id", VALUES))), "would change from Values to LinkedHashMap");
		assertFails(new Rounded(LocalDateTime.parse("2030-01-02T03:04:05")), "Rounded.at would arrive with another");
		assertFails(new Widened(Set.of(new Locked("bob", "fraud"))),
				"Widened.causes[] would change from Locked to Stamped");
		record Tree(JsonNode amount) {
		}
		assertFails(new Tree(JsonNodeFactory.instance.numberNode(new BigDecimal("0.12345678901234567890123"))),
				"Tree.amount would change");
		assertFails(new Hidden(), "Hidden.secret would arrive with another value");
		MessageCodec lenient = new JsonCodec(new JsonMapper()).exact();
		for (String time : List.of("2030-01-02T03:04:05", "2030-01-02T03:04:06")) {
			assertThat(copy(new Rounded(LocalDateTime.parse(time)), lenient, lenient).at()).hasSecond(0);
		}
		assertThat(output).containsOnlyOnce("is sent, but arrives changed").contains("Rounded.at would arrive");
	}

	@Test
	void serializersForTheWebChangeNoTextOrAmount(CapturedOutput output) {
		record Placed(String customer, BigDecimal total) {
		}
		JsonCodec older = new JsonCodec(JsonMapper.builder()
			.addModule(new SimpleModule().addSerializer(BigDecimal.class, new ValueSerializer<BigDecimal>() {
				@Override
				public void serialize(BigDecimal amount, JsonGenerator json, SerializationContext context) {
					json.writeNumber(amount.setScale(2, RoundingMode.HALF_UP));
				}
			}).addDeserializer(String.class, new ValueDeserializer<String>() {
				@Override
				public String deserialize(JsonParser json, DeserializationContext context) {
					return json.getValueAsString().trim();
				}
			}))
			.build());
		for (Placed event : List.of(new Placed("Ann", new BigDecimal("9.90")), new Placed("Ann", new BigDecimal("9.9")),
				new Placed("Ann ", new BigDecimal("9.90")))) {
			assertThat(copy(event, older.exact(), older.exact())).isEqualTo(event);
			assertThat(copy(event, older.exact(), older).customer()).isEqualTo("Ann");
		}
		assertThat(output).doesNotContain("arrives changed");
	}

	@Test
	void anIdOfAnyTypeAndARelativePathArrive() {
		record Changed(Object id, Path file) {
		}
		Changed event = new Changed(7L, Path.of("uploads/a.pdf"));
		assertThat(copy(event)).isEqualTo(event);
		assertThat(copy(event, PLAIN.exact(), PLAIN).id()).isEqualTo(7);
	}

	@Test
	void aFurtherComponentIsSkippedAlthoughTheMapperFailsOnUnknownOnes() {
		record Before(String name, int count) {
		}
		record After(String name) {
		}
		MessageCodec exact = new JsonCodec(
				JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build())
			.exact();
		assertThat(exact.decode(exact.encode(new Before("Ann", 1)), After.class)).isEqualTo(new After("Ann"));
	}

	@Test
	void onlyTheFirstPlainRecordIsReadBack() {
		MessageCodec exact = new JsonCodec(new JsonMapper()).exact();
		List<Counted> events = List.of(new Counted("a", 1), new Counted(null, 2), new Counted("", 3));
		Counted.created.set(0);
		events.forEach(exact::encode);
		assertThat(Counted.created).hasValue(1);
		assertThat(events).allMatch((event) -> copy(event, exact, exact).equals(event));
	}

	record Counted(String text, long number) {

		static final AtomicInteger created = new AtomicInteger();

		Counted {
			created.incrementAndGet();
		}

	}

	private static void assertFails(Object event, String message) {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new JsonCodec(new JsonMapper(), true).exact().encode(event))
			.withMessageContaining(message);
	}

	static Stream<Object> harmless() {
		record Holders(List<String> list, Collection<String> any, Map<String, Long> map, Set<byte[]> keys,
				Optional<String> none, Optional<String> some, double[] numbers, AtomicInteger count, JsonNode tree,
				Object text, Date date) {
		}
		@JsonIgnoreProperties("byClass")
		record Ignoring(String kept, @JsonIgnore String marked, String byClass,
				@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
		}
		record Wrapped(@JsonValue String text) {
		}
		record Derived(int count) {
			@JsonProperty
			UUID trace() {
				return UUID.randomUUID();
			}
		}
		record Json(JsonNode absent, JsonNode amount) {
		}
		record Generated(@JsonProperty(access = JsonProperty.Access.READ_ONLY) Long id) {
		}
		record Ordered(Customer customer) {
		}
		JsonNodeFactory nodes = JsonNodeFactory.instance;
		Linked cycle = new Linked();
		cycle.next = cycle;
		return Stream.of(
				new Holders(new LinkedList<>(List.of("a")), Set.of("b", "c"), new TreeMap<>(Map.of("d", 1L)),
						Set.of(new byte[] { 1 }, new byte[] { 2 }), null, Optional.of("e"), new double[] { Double.NaN },
						new AtomicInteger(3), new JsonMapper().createObjectNode().put("id", 7L), "f",
						new java.sql.Timestamp(5)),
				new Ignoring("a", "b", "c", "d"), new Wrapped("a"), new Derived(1), cycle, new Helped().touch(),
				new Paid(new Card(1)), Level.LOW,
				new Json(null, nodes.objectNode().put("net", new BigDecimal("10.50"))), new Generated(7L),
				new Customer(), new Ordered(new LazyCustomer()));
	}

	@ParameterizedTest
	@MethodSource("harmless")
	void whatArrivesRightlyIsSentWithoutAWarning(Object event, CapturedOutput output) {
		MessageCodec exact = PLAIN.exact();
		Class<?> type = (event instanceof Level) ? Level.class : event.getClass();
		assertThat(exact.decode(exact.encode(event), type)).isInstanceOf(type);
		assertThat(exact.decode(PLAIN.encode(event), type)).isInstanceOf(type);
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void aHiddenFieldThatMayBeACacheWarnsOnce(CapturedOutput output) {
		Cached event = new Cached();
		event.text = "a";
		assertThat(event.toString()).isEqualTo("A");
		assertThat(copy(event)).hasToString("A");
		assertThat(copy(event)).hasToString("A");
		assertThat(output).containsOnlyOnce("Cached.upper would change from String to null");
	}

	@Test
	void aFieldOfACollectionWarns(CapturedOutput output) {
		record Found(Results results) {
		}
		Results results = new Results();
		results.add("a");
		assertThat(copy(new Found(results)).results()).containsExactly("a");
		assertThat(output).doesNotContain("WARN");
		results.total = 7;
		assertThat(copy(new Found(results)).results()).containsExactly("a");
		assertThat(output).contains("Found.results.total would arrive with another value");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aLargeSetOfObjectsWithoutEqualsArrives() {
		record Batch(Set<Stamped> all) {
		}
		Batch batch = new Batch(
				new LinkedHashSet<>(IntStream.range(0, 20_000).mapToObj((i) -> new Stamped()).toList()));
		assertThat(copy(batch).all().stream().map(Stamped::getId).toList())
			.isEqualTo(batch.all().stream().map(Stamped::getId).toList());
	}

	@Test
	void aReceiverNoticesThatItsClassDiffers(CapturedOutput output) {
		record Prices(List<Price> all, int count) {
		}
		record Renamed(@JsonAlias("symbol") String ticker) {
		}
		assertThatExceptionOfType(IncompleteMessageException.class)
			.isThrownBy(() -> read(PLAIN, "{'all':[{'symbol':'A'}],'count':1}", Prices.class))
			.withMessageContaining("lacks [all.reason]");
		assertThatIllegalArgumentException().isThrownBy(() -> read(PLAIN, "{'ticker':'A','reason':'B'}", Price.class))
			.withMessage("it has [ticker] instead of [symbol]");
		assertThatExceptionOfType(JacksonException.class)
			.isThrownBy(() -> read(PLAIN, "{'all':[],'count':1.5}", Prices.class));
		assertThatExceptionOfType(IncompleteMessageException.class)
			.isThrownBy(() -> read(PLAIN, "{'symbol':'A'}", Renamed.class));
		assertThat(read(PLAIN, "{'symbol':'A','reason':'B','n\\new':1}", Price.class)).isEqualTo(new Price("A", "B"));
		assertThat(output).contains("The listeners receive it without [n?ew]");
	}

	@Test
	void aDerivedPropertyThatThePublisherLacksIsNoGap() {
		record Basket(List<String> items) {
			@JsonProperty
			int count() {
				return this.items.size();
			}
		}
		assertThat(read(PLAIN, "{'items':['A']}", Basket.class)).isEqualTo(new Basket(List.of("A")));
		assertThatExceptionOfType(IncompleteMessageException.class).isThrownBy(() -> read(PLAIN, "{}", Stamped.class))
			.withMessageContaining("lacks [id]");
	}

	@Test
	void anOptionalThatIsOmittedAsNullIsNoGap() {
		record Note(Optional<String> text) {
		}
		MessageCodec exact = new JsonCodec(including(JsonMapper.builder(), Include.NON_NULL).build()).exact();
		assertThat(copy(new Note(null), exact, exact)).isIn(new Note(null), new Note(Optional.empty()));
	}

	@Test
	void lenientSettingsHideNoChange() {
		record Alarm(Level level) {
		}
		JsonCodec lenient = new JsonCodec(
				including(JsonMapper.builder(), Include.NON_NULL).enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
					.build());
		assertThatExceptionOfType(JacksonException.class)
			.isThrownBy(() -> read(lenient, "{'level':'NEW'}", Alarm.class));
		assertThatExceptionOfType(IncompleteMessageException.class)
			.isThrownBy(() -> read(lenient, "{'ticker':'A'}", Price.class));
	}

	private static Object read(JsonCodec codec, String json, Class<?> type) {
		return codec.exact().decode(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type);
	}

	private static <T> T copy(T event) {
		return copy(event, PLAIN.exact(), PLAIN.exact());
	}

	@SuppressWarnings("unchecked")
	private static <T> T copy(T event, MessageCodec sender, MessageCodec receiver) {
		return (T) receiver.decode(sender.encode(event), event.getClass());
	}

	record Values(Long orderId, String text, @JsonInclude(Include.NON_EMPTY) List<String> roles,
			Map<String, List<String>> groups, int count, BigDecimal amount, Instant at, Duration time, Date date) {
	}

	record Times(OffsetDateTime offsetTime, ZonedDateTime zonedTime) {
	}

	record Price(String symbol, String reason) {
	}

	sealed interface Payment {

	}

	record Card(int number) implements Payment {
	}

	record Paid(Payment payment) {
	}

	enum Level {

		LOW {

		}

	}

	public static class Stamped {

		private final UUID id = UUID.randomUUID();

		private final Instant occurredAt = Instant.now();

		public UUID getId() {
			return this.id;
		}

		Instant occurredAt() {
			return this.occurredAt;
		}

	}

	public static class Locked extends Stamped {

		private final String user;

		final String reason;

		public Locked(String user, String reason) {
			this.user = user;
			this.reason = reason;
		}

		String user() {
			return this.user;
		}

	}

	static class Customer {

		private String currency;

		public String getCurrency() {
			return (this.currency != null) ? this.currency : "EUR";
		}

		public void setCurrency(String currency) {
			this.currency = currency;
		}

	}

	@SuppressWarnings("serial")
	static class LazyCustomer extends Customer implements HibernateProxy {

		@Override
		public Object writeReplace() {
			return new Customer();
		}

		@Override
		@JsonSerialize(using = ToStringSerializer.class)
		public LazyInitializer getHibernateLazyInitializer() {
			LazyInitializer loaded = mock();
			given(loaded.getImplementation()).willReturn(new Customer());
			return loaded;
		}

	}

	static class Hidden {

		private final UUID secret = UUID.randomUUID();

	}

	@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
	static class Linked {

		public Linked next;

	}

	static class Cached {

		public String text;

		private String upper;

		@Override
		public String toString() {
			if (this.upper == null) {
				this.upper = this.text.toUpperCase(Locale.ROOT);
			}
			return this.upper;
		}

	}

	static class Helped {

		private final Object lock = new Object();

		private final Clock clock = Clock.systemUTC();

		private final List<String> lines = new ArrayList<>();

		private transient int uses;

		private String session;

		Helped touch() {
			this.uses++;
			this.session = "local";
			this.lines.add("a");
			return this;
		}

		public Clock getClock() {
			return this.clock;
		}

		@JsonProperty
		public List<String> getLines() {
			return this.lines;
		}

		public void setLines(List<String> lines) {
			this.lines.addAll(lines);
		}

		@JsonIgnore
		public String getSession() {
			return this.session;
		}

	}

	@SuppressWarnings("serial")
	static class Results extends ArrayList<String> {

		public int total;

	}

}
