package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.messaging.MessageName;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the sealed types of {@link JsonCodec}.
 */
class SealedJsonTests {

	private static final JsonMapper MAPPER = JsonMapper.builder()
		.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
		.build();

	private static final JsonCodec CODEC = new JsonCodec(MAPPER);

	@Test
	void namesTheSubclassOnlyWhereTheSealedTypeIsDeclared() {
		assertThat(send(CODEC, new Circle(1), Shape.class)).isEqualTo("{'@type':'round','radius':1}");
		assertThat(send(CODEC, new Circle(1), Circle.class)).isEqualTo("{'radius':1}");
		assertThat(send(CODEC, List.of(new Dot(), new Label("a")), GenericTypes.listOf(Shape.class)))
			.isEqualTo("[{'@type':'Dot'},['Label','a']]");
	}

	@Test
	void readsSealedTypesAtAnyDepthAndLeavesTheMapperOfTheApplicationAlone() {
		Group inner = new Group(Map.of(), Optional.of(new Dot()));
		Group group = new Group(Map.of("all", List.of(new Circle(1), inner)), Optional.empty());
		assertThat(send(CODEC, group, Group.class)).contains("@type");
		assertThat(MAPPER.writeValueAsString(group)).doesNotContain("@type");
	}

	@Test
	void subclassesWithOneNameUseThatOfTheirClass() {
		assertThat(send(CODEC, new Right.Twin(), Shape.class)).contains(Right.Twin.class.getName());
	}

	@Test
	void readsASealedClassThatHasAConstructor() {
		Animal read = (Animal) CODEC.decode(CODEC.encode(new Cat("Tom"), Animal.class), Animal.class);
		assertThat(read).isInstanceOf(Cat.class).extracting(Animal::getName).isEqualTo("Tom");
	}

	@Test
	void refusesAClassThatIsNotPermitted() {
		byte[] json = ("{\"@type\":\"" + Custom.class.getName() + "\"}").getBytes(StandardCharsets.UTF_8);
		assertThatRuntimeException().isThrownBy(() -> CODEC.decode(json, Shape.class))
			.withMessageContaining("and not '" + Custom.class.getName() + "'");
		assertThatRuntimeException().isThrownBy(() -> CODEC.encode(new Custom(), Shape.class))
			.withMessageContaining(Custom.class.getName() + " would not arrive as it is");
	}

	@Test
	void annotatedTypeKeepsItsNamesInAList() {
		assertThat(send(CODEC, List.of(new Opened(1)), GenericTypes.listOf(Event.class)))
			.isEqualTo("[{'kind':'Opened','number':1}]");
	}

	/** The release writes all values with the mapper of the application. */
	@Test
	void typesThatTheMapperOfTheApplicationReadsKeepTheirFormat() {
		JsonMapper mapper = MAPPER.rebuild()
			.addModule(new SimpleModule().addAbstractTypeMapping(Size.class, Small.class))
			.build();
		JsonCodec codec = new JsonCodec(mapper);
		Map<Type, Object> values = Map.of(Event.class, new Opened(1), Size.class, new Small(1), Code.class,
				new Digits("12"), Ring.class, new Ring(new Circle(1), List.of(new Circle(2)), List.of(new Dot())));
		values.forEach((type, value) -> assertThat(send(codec, value, type))
			.isEqualTo(mapper.writeValueAsString(value).replace('"', '\'')));
	}

	@Test
	void keepsTheRootNameOfAMapperThatWrapsValues() {
		JsonCodec codec = new JsonCodec(MAPPER.rebuild()
			.enable(SerializationFeature.WRAP_ROOT_VALUE)
			.enable(DeserializationFeature.UNWRAP_ROOT_VALUE)
			.build());
		assertThat(send(codec, new Dot(), Shape.class)).isEqualTo("{'Shape':{'@type':'Dot'}}");
	}

	/** Checks that a value arrives, and returns its JSON with single quotes. */
	private static String send(JsonCodec codec, Object value, Type type) {
		byte[] json = codec.encode(value, type);
		assertThat(codec.decode(json, type)).isEqualTo(value);
		return new String(json, StandardCharsets.UTF_8).replace('"', '\'');
	}

	sealed interface Shape {

	}

	sealed interface Round extends Shape {

	}

	non-sealed interface Extension extends Shape {

	}

	@MessageName("round")
	record Circle(int radius) implements Round {
	}

	record Dot() implements Shape, Round {
	}

	record Label(@JsonValue String text) implements Shape {
	}

	record Group(Map<String, List<Shape>> layers, Optional<Shape> top) implements Shape {
	}

	record Custom() implements Extension {
	}

	interface Left {

		record Twin() implements Shape {
		}

	}

	interface Right {

		record Twin() implements Shape {
		}

	}

	record Ring(@JsonDeserialize(as = Circle.class) Shape outer,
			@JsonDeserialize(contentAs = Circle.class) List<Shape> inner, @JsonSerialize(
					contentUsing = DotWriter.class) @JsonDeserialize(contentUsing = DotReader.class) List<Shape> dots) {
	}

	static class DotWriter extends ValueSerializer<Shape> {

		@Override
		public void serialize(Shape shape, JsonGenerator generator, SerializationContext context) {
			generator.writeString(".");
		}

	}

	static class DotReader extends ValueDeserializer<Shape> {

		@Override
		public Shape deserialize(JsonParser parser, DeserializationContext context) {
			return new Dot();
		}

	}

	public abstract static sealed class Animal {

		private final String name;

		public Animal(@JsonProperty("name") String name) {
			this.name = name;
		}

		public String getName() {
			return this.name;
		}

	}

	public static final class Cat extends Animal {

		public Cat(@JsonProperty("name") String name) {
			super(name);
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
	sealed interface Event {

	}

	record Opened(int number) implements Event {
	}

	sealed interface Size {

	}

	record Small(int value) implements Size {
	}

	sealed interface Code {

		@JsonCreator
		static Code of(String text) {
			return new Digits(text);
		}

	}

	record Digits(@JsonValue String text) implements Code {
	}

}
