package io.clusterboot.internal.spring.messaging;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests how {@link JsonCodec} reads the JSON of another version of a class.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChangedFieldsTests {

	private static final String NOTICE = "[messaging.json-renamed]";

	private JsonCodec codec = new JsonCodec(null);

	static Stream<JsonMapper.Builder> settings() {
		return Stream.of(JsonMapper.builder(), strict(), JsonMapper.builderWithJackson2Defaults(),
				omitting(Include.NON_NULL), omitting(Include.NON_DEFAULT),
				strict().propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE));
	}

	private static JsonMapper.Builder strict() {
		return JsonMapper.builder()
			.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);
	}

	private static JsonMapper.Builder omitting(Include include) {
		return JsonMapper.builder().changeDefaultPropertyInclusion((all) -> all.withValueInclusion(include));
	}

	@ParameterizedTest
	@MethodSource("settings")
	void aClassMayGainOrLoseFields(JsonMapper.Builder settings, CapturedOutput output) {
		record Wide(String label, int count, boolean urgent, double weight, char size, String note) {
		}
		this.codec = new JsonCodec(settings.build());
		assertThat(this.codec.decode(this.codec.encode(new Box("a")), Wide.class))
			.isEqualTo(new Wide("a", 0, false, 0, '\0', null));
		assertThat(this.codec.decode(this.codec.encode(new Wide("a", 1, true, 2, 'L', "b")), Box.class))
			.isEqualTo(new Box("a"));
		assertThat(output).doesNotContain(NOTICE);
	}

	@Test
	void oneNestedClassMayGainAFieldWhileAnotherLosesOne(CapturedOutput output) {
		assertThat(read("{'items':{'x':[{'@type':'Box','label':'a','count':1},{'label':'b','@type':'Pile'}]}}",
				Load.class))
			.isEqualTo(new Load(Map.of("x", List.of(new Box("a"), new Pile("b", 0)))));
		assertThat(output).doesNotContain(NOTICE);
	}

	@ParameterizedTest
	@ValueSource(classes = { Box.class, Bean.class, Indifferent.class, Built.class })
	void aRenamingWarnsOnce(Class<?> type, CapturedOutput output) {
		assertThat(read("{'title':'secret'}", type)).hasFieldOrPropertyWithValue("label", null);
		read("{'title':'secret'}", type);
		assertThat(output).containsOnlyOnce(NOTICE)
			.contains("WARN", type.getName() + " has arrived with 'title' and without [label]")
			.doesNotContain("secret");
	}

	@Test
	void aRenamingInANestedClassWarns(CapturedOutput output) {
		read("{'items':{'x':[{'ti\\ntle':'a','@type':'Box'}]}}", Load.class);
		assertThat(output).contains("Box has arrived with 'ti\\ntle' and without [label]");
	}

	@Test
	void aRenamedNumberNeverBecomesZero(CapturedOutput output) {
		assertRefused("{'label':'a','amount':7}", Pile.class);
		assertRefused("{'label':'a','amount':7}", Pile.class);
		assertThat(output).containsOnlyOnce("with 'amount' and without [count]");
		assertThat(read("{'label':'a'}", Pile.class)).isEqualTo(new Pile("a", 0));
	}

	@Test
	void aStrictMapperRefusesARenaming(CapturedOutput output) {
		this.codec = new JsonCodec(strict().build());
		assertRefused("{'title':'a'}", Box.class);
		assertThat(output).contains(NOTICE);
	}

	@Test
	void nullForAPrimitiveAndAnAbsentRequiredFieldAreRefused() {
		record Payment(@JsonProperty(required = true) int cents) {
		}
		assertRefused("{'label':'a','count':null}", Pile.class);
		assertRefused("{}", Payment.class);
	}

	@Test
	void aFieldThatTheSenderMayOmitCausesNoWarning(CapturedOutput output) {
		this.codec = new JsonCodec(omitting(Include.NON_NULL).build());
		assertThat(read("{'count':1}", Box.class)).isEqualTo(new Box(null));
		assertThat(output).contains("INFO", NOTICE).doesNotContain("WARN");
	}

	@Test
	void aliasesAndDerivedIgnoredOrUnwrappedFieldsAreNoRenaming(CapturedOutput output) {
		@JsonIgnoreProperties("dropped")
		record Crate(@JsonAlias("title") String label, int count) {
			@JsonProperty
			boolean empty() {
				return this.count == 0;
			}
		}
		record Flat(@JsonUnwrapped Box box, int count) {
		}
		assertThat(read("{'title':'a','count':1,'added':2}", Crate.class)).isEqualTo(new Crate("a", 1));
		assertThat(read("{'label':'a','empty':true,'dropped':2}", Crate.class)).isEqualTo(new Crate("a", 0));
		assertThat(read("{'label':'a','count':1,'added':2}", Flat.class)).isEqualTo(new Flat(new Box("a"), 1));
		assertThat(output).doesNotContain(NOTICE);
	}

	@Test
	void readsMoreUnknownFieldsThanItRemembers() {
		String fields = IntStream.range(0, 50_000).mapToObj((i) -> ",'f" + i + "':1").collect(Collectors.joining());
		assertThat(read("{'label':'a'" + fields + "}", Box.class)).isEqualTo(new Box("a"));
		assertRefused("{'label':'a','amount':7}", Pile.class);
	}

	private void assertRefused(String json, Class<?> type) {
		assertThatExceptionOfType(DatabindException.class).isThrownBy(() -> read(json, type));
	}

	private Object read(String json, Class<?> type) {
		return this.codec.decode(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type);
	}

	sealed interface Item {

	}

	record Box(String label) implements Item {
	}

	record Pile(String label, int count) implements Item {
	}

	record Load(Map<String, List<Item>> items) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record Indifferent(String label) {
	}

	static class Bean {

		public String label;

	}

	@JsonDeserialize(builder = Built.Builder.class)
	record Built(String label) {

		static class Builder {

			public String label;

			Built build() {
				return new Built(this.label);
			}

		}

	}

}
