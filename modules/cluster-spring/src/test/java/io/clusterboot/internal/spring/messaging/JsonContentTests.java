package io.clusterboot.internal.spring.messaging;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Date;
import java.util.Iterator;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.clusterboot.messaging.MessageCodec;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.ser.std.ToStringSerializer;
import tools.jackson.databind.util.StdConverter;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests that {@link JsonCodec} keeps the content of a payload, and that its checked view
 * refuses what it cannot keep.
 */
@SuppressWarnings({ "JavaUtilDate", "JdkObsolete", "ArrayRecordComponent", "UnusedVariable", "UnusedMethod",
		"NullOptional" })
class JsonContentTests {

	private static final JsonCodec CODEC = new JsonCodec(new JsonMapper());

	private static final Instant NOW = Instant.parse("2030-05-06T07:08:09.123456789Z");

	private static final Values VALUES = new Values(7L, "", List.of(), Map.of("none", List.of()), 0,
			new BigDecimal("1E+3"), NOW, Duration.ofNanos(5), Date.from(NOW));

	static Stream<UnaryOperator<JsonMapper.Builder>> settings() {
		return Stream.of((mapper) -> mapper, (mapper) -> including(mapper, Include.NON_EMPTY),
				(mapper) -> including(mapper, Include.NON_DEFAULT),
				(mapper) -> mapper.disable(SerializationFeature.WRITE_EMPTY_JSON_ARRAYS)
					.enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS),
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
	void settingsForTheWebChangeNothing(UnaryOperator<JsonMapper.Builder> settings) {
		JsonMapper web = settings.apply(JsonMapper.builder()).build();
		JsonCodec codec = new JsonCodec(web);
		assertArrives(VALUES, codec);
		assertThat(web.readValue(codec.encode(VALUES), Values.class)).isEqualTo(VALUES);
		for (String zone : List.of("Europe/Paris", "UTC", "Z", "+09:00")) {
			Times times = new Times(NOW.atZone(ZoneId.of(zone)).toOffsetDateTime(), NOW.atZone(ZoneId.of(zone)));
			assertArrives(times, codec);
			assertThat(web.readValue(codec.encode(times), Times.class).zonedTime()).isEqualTo(times.zonedTime());
		}
		for (Price price : List.of(new Price("A", null), new Price("A", "sale"))) {
			assertThat(codec.decode(web.writeValueAsBytes(price), Price.class)).isEqualTo(price);
		}
	}

	@ParameterizedTest
	@MethodSource("settings")
	void aTimestampKeepsItsNanosInAFormThatTheApplicationReads(UnaryOperator<JsonMapper.Builder> settings) {
		record Row(Timestamp changed, Date created, java.sql.Date day) {
		}
		JsonMapper web = settings.apply(JsonMapper.builder()).build();
		JsonCodec codec = new JsonCodec(web);
		Row row = new Row(Timestamp.from(NOW), Timestamp.from(NOW), new java.sql.Date(5));
		assertArrives(row, codec);
		assertThat(web.readValue(codec.encode(row), Row.class).changed())
			.isEqualTo(web.readValue(web.writeValueAsBytes(row), Row.class).changed());
	}

	@Test
	void aPatternIsWrittenAsItIsRead() {
		record Shift(@JsonFormat(pattern = "dd.MM.yyyy HH:mm XXX") ZonedDateTime from,
				@JsonFormat(pattern = "dd.MM.yyyy HH:mm XXX") Instant until) {
		}
		JsonCodec codec = new JsonCodec(
				JsonMapper.builder().defaultTimeZone(TimeZone.getTimeZone("Asia/Tokyo")).build());
		assertArrives(new Shift(ZonedDateTime.parse("2030-01-02T03:04-05:00"), Instant.ofEpochSecond(600)), codec);
	}

	@Test
	void aSerializerOfTheApplicationTakesPrecedence() {
		record Upload(Path file) {
		}
		JsonCodec codec = new JsonCodec(JsonMapper.builder()
			.addModule(new SimpleModule().addSerializer(Path.class, ToStringSerializer.instance))
			.build());
		assertThat(codec.encode(new Upload(Path.of("/a")))).asString().isEqualTo("{\"file\":\"/a\"}");
	}

	@Test
	void finalFieldsAndAccessorsWithoutGetArrive() {
		Locked event = new Locked("bob", "fraud");
		assertThat(copy(event)).usingRecursiveComparison().isEqualTo(event);
	}

	@Test
	void aCallNeverReplacesAFieldWithWhatItsGetterDerives() {
		assertThat(copy(new Money(1999), CODEC).amount).isEqualTo(1999);
		assertThatIllegalArgumentException().isThrownBy(() -> copy(new Money(1999)));
	}

	@Test
	void theVisibilityAndTheFiltersOfTheApplicationApply() {
		JsonCodec codec = new JsonCodec(JsonMapper.builder()
			.changeDefaultVisibility(
					(visible) -> visible.withFieldVisibility(Visibility.ANY).withGetterVisibility(Visibility.NONE))
			.build());
		for (MessageCodec way : List.of(codec, codec.checked())) {
			assertThat(way.encode(new Account())).asString().isEqualTo("{\"cents\":1250}");
		}
		assertThat(CODEC.encode(new Filtered("secret"))).asString().isEqualTo("{}");
	}

	@Test
	void aNullThatTheApplicationOmitsDoesNotBecomeAnEmptyOptional() {
		Patch patch = new Patch();
		patch.cleared = Optional.empty();
		assertArrives(patch, CODEC);
		assertThat(CODEC.encode(patch)).asString().isEqualTo("{\"cleared\":null,\"text\":null}");
	}

	@Test
	void aNullThatTheApplicationOmitsCallsItsSetterOnlyToReplaceAValue() {
		Update update = new Update();
		update.setLanguage(null);
		assertArrives(update, CODEC);
	}

	@Test
	void theUsualAnnotationForHibernateDoesNotHideAChange() {
		assertThatIllegalArgumentException().isThrownBy(() -> copy(new Saved(new Untyped(UUID.randomUUID()))))
			.withMessageContaining(".row.id would change");
	}

	@Test
	void collaboratorsAndHiddenDerivedValuesStayAtHome() {
		assertThat(CODEC.checked().encode(new Guarded())).asString().isEqualTo("{\"count\":1}");
		assertThat(copy(new Guarded()).clock).isEqualTo(Clock.systemUTC());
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
	void aValueThatWouldChangeIsRefusedWithItsPath() {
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
	}

	@Test
	void aRefusalNamesNoValue() {
		record Login(Map<String, Object> secrets) {
		}
		record Pins(Map<String, Pin> pins) {
		}
		assertFails(new Login(Map.of("s3cret", URI.create("urn:s3cret"))), "Login.secrets[] would change");
		assertFails(new Pins(Map.of("s3cret", new Pin("s3cret"))), "Pins.pins[].digits cannot be read from its JSON");
	}

	record Pin(@JsonDeserialize(converter = ToNumber.class) String digits) {
	}

	static class ToNumber extends StdConverter<Integer, String> {

		@Override
		public String convert(Integer number) {
			return number.toString();
		}

	}

	@Test
	void serializersForTheWebChangeNoTextOrAmountOfAnEvent() {
		record Placed(String customer, BigDecimal total) {
		}
		JsonCodec codec = new JsonCodec(JsonMapper.builder()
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
			assertThat(copy(event, codec.checked())).isEqualTo(event);
		}
	}

	@Test
	void anObjectHasALongInAnEventAndTheTypeOfJsonInACall() {
		record Changed(Object id) {
		}
		assertThat(copy(new Changed(7L))).isEqualTo(new Changed(7L));
		assertThat(copy(new Changed(7))).isEqualTo(new Changed(7));
		assertThat(copy(new Changed(7L), CODEC)).isEqualTo(new Changed(7));
		assertThat(copy(new Changed(new Date(0)), CODEC)).isEqualTo(new Changed("1970-01-01T00:00:00.000Z"));
	}

	@Test
	void aRelativePathStaysRelative() {
		record Upload(Path file, Path store) {
		}
		assertArrives(new Upload(Path.of("uploads/a.pdf"), Path.of("/var/a:b")), CODEC);
	}

	private static void assertFails(Object event, String message) {
		assertThatIllegalArgumentException().isThrownBy(() -> CODEC.checked().encode(event))
			.withMessageContaining(message)
			.withMessageNotContaining("s3cret");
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
						new AtomicInteger(3), new JsonMapper().createObjectNode().put("id", 7L), "f", new Timestamp(5)),
				new Ignoring("a", "b", "c", "d"), new Wrapped("a"), new Derived(1), cycle, new Helped().touch(),
				new Paid(new Card(1)), Level.LOW,
				new Json(null, nodes.objectNode().put("net", new BigDecimal("10.50"))), new Generated(7L),
				new Customer(), new Ordered(new LazyCustomer()));
	}

	@ParameterizedTest
	@MethodSource("harmless")
	void whatArrivesRightlyIsNotRefused(Object event) {
		Class<?> type = (event instanceof Level) ? Level.class : event.getClass();
		assertThat(CODEC.decode(CODEC.checked().encode(event), type)).isInstanceOf(type);
		assertThat(CODEC.decode(new JsonCodec(null).encode(event), type)).isInstanceOf(type);
	}

	@Test
	void aHiddenFieldIsACacheOnlyIfEqualsIgnoresIt() {
		Cached event = new Cached();
		event.text = "a";
		assertThat(event).hasToString("A");
		assertFails(event, "Cached.upper would change from String to null");
		Cached value = new CachedValue();
		value.text = "a";
		assertThat(value).hasToString("A");
		assertThat(copy(value)).hasToString("A");
	}

	@Test
	void aFieldOfACollectionIsRefused() {
		record Found(Results results) {
		}
		Results results = new Results();
		results.add("a");
		assertThat(copy(new Found(results)).results()).containsExactly("a");
		results.total = 7;
		assertFails(new Found(results), "Found.results.total would arrive with another value");
	}

	@Test
	void collectionsThatAnotherThreadChangesAreSentAndHideNoOtherChange() throws Exception {
		record Live(Set<Integer> seats, Map<String, Long> counts, Collection<Integer> latest, Object id) {
		}
		Live live = new Live(ConcurrentHashMap.newKeySet(), new ConcurrentHashMap<>(),
				new CopyOnWriteArrayList<>(List.of(1, 2, 3)), "id");
		AtomicBoolean running = new AtomicBoolean(true);
		CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> {
			for (int i = 0; running.get(); i++) {
				if (!live.seats().remove(1)) {
					live.seats().add(1);
				}
				live.counts().merge("a", 1L, Long::sum);
				live.latest().add(i);
				((List<Integer>) live.latest()).remove(0);
			}
		}, (task) -> new Thread(task).start());
		try {
			for (int i = 0; i < 2000; i++) {
				assertThat(copy(live).id()).isEqualTo("id");
			}
			assertFails(new Live(live.seats(), live.counts(), live.latest(), new UUID(1, 2)), "Live.id would change");
		}
		finally {
			running.set(false);
			changes.get();
		}
	}

	@Test
	void aCollectionThatFailsAfterItWasWrittenIsSent() {
		record Live(Collection<Integer> seats) {
		}
		AtomicBoolean written = new AtomicBoolean();
		Collection<Integer> seats = new AbstractCollection<>() {

			@Override
			public Iterator<Integer> iterator() {
				if (written.getAndSet(true)) {
					throw new ConcurrentModificationException();
				}
				return List.of(1).iterator();
			}

			@Override
			public int size() {
				return 1;
			}

		};
		assertThat(copy(new Live(seats)).seats()).containsExactly(1);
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
	void anOptionalThatIsNullIsNotRefused() {
		record Note(Optional<String> text) {
		}
		JsonCodec codec = new JsonCodec(including(JsonMapper.builder(), Include.NON_NULL).build());
		assertThat(copy(new Note(null), codec.checked())).isIn(new Note(null), new Note(Optional.empty()));
	}

	@Test
	void lenientSettingsHideNoChange() {
		record Alarm(Level level, int count) {
		}
		JsonCodec lenient = new JsonCodec(
				JsonMapper.builder().enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL).build());
		for (String json : List.of("{'level':'NEW','count':1}", "{'level':'LOW','count':1.5}")) {
			assertThatExceptionOfType(JacksonException.class).isThrownBy(
					() -> lenient.decode(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Alarm.class));
		}
	}

	/** Sends a value as a call and as an event. */
	private static void assertArrives(Object value, JsonCodec codec) {
		for (MessageCodec way : List.of(codec, codec.checked())) {
			if (value instanceof Record) {
				assertThat(copy(value, way)).isEqualTo(value);
			}
			else {
				assertThat(copy(value, way)).usingRecursiveComparison().isEqualTo(value);
			}
		}
	}

	private static <T> T copy(T event) {
		return copy(event, CODEC.checked());
	}

	@SuppressWarnings("unchecked")
	private static <T> T copy(T value, MessageCodec codec) {
		return (T) codec.decode(codec.encode(value), value.getClass());
	}

	static final class Money {

		private final long amount;

		@JsonCreator
		Money(@JsonProperty("cents") long cents) {
			this.amount = cents;
		}

		public long getCents() {
			return this.amount;
		}

		public long getAmount() {
			return this.amount / 100;
		}

	}

	static final class Account {

		private long cents = 1250;

		public String getToken() {
			return "secret of " + this.cents;
		}

	}

	record Filtered(@JsonInclude(value = Include.CUSTOM, valueFilter = Secrets.class) String word) {
	}

	@SuppressWarnings("EqualsHashCode")
	static final class Secrets {

		@Override
		public boolean equals(Object value) {
			return "secret".equals(value);
		}

	}

	@JsonInclude(Include.NON_NULL)
	static final class Patch {

		public Optional<String> cleared;

		public Optional<String> kept;

		public JsonNode extra;

		public String text;

	}

	@JsonInclude(Include.NON_NULL)
	static final class Update {

		private String email;

		private String language = "en";

		@JsonIgnore
		boolean touched;

		public String getEmail() {
			return this.email;
		}

		public void setEmail(String email) {
			this.email = email;
			this.touched = true;
		}

		public String getLanguage() {
			return this.language;
		}

		public void setLanguage(String language) {
			this.language = language;
		}

	}

	record Saved(@JsonIgnoreProperties( {
			"hibernateLazyInitializer", "handler" }) Untyped row){
	}

	record Untyped(Object id) {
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

	static final class CachedValue extends Cached {

		@Override
		public boolean equals(Object other) {
			return other instanceof CachedValue value && this.text.equals(value.text);
		}

		@Override
		public int hashCode() {
			return this.text.hashCode();
		}

	}

	static class Guarded {

		final Object monitor = new Object();

		protected final Clock clock = Clock.systemUTC();

		int count = 1;

		int getRatio() {
			throw new IllegalStateException("Not for JSON");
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
