package io.clusterboot.internal.spring.messaging;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.clusterboot.messaging.MessageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ext.javatime.deser.LocalDateTimeDeserializer;
import tools.jackson.databind.ext.javatime.ser.LocalDateTimeSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests that an event is checked although an earlier one of its type has arrived. */
class LaterEventTests {

	private static final LocalDateTime MINUTE = LocalDateTime.of(2030, 5, 6, 7, 8);

	private static final Order FIRST = new Order(List.of(new Line("a", List.of("b", "c"), MINUTE, Size.SMALL)));

	@Test
	void aRecordWhoseCodeChangesOnlySomeValuesIsRefusedWithSuchAValue() {
		MessageCodec checked = new JsonCodec(new JsonMapper()).checked();
		checked.encode(new Named("Ada"));
		checked.encode(new Escaped("tea"));
		assertThatIllegalArgumentException().isThrownBy(() -> checked.encode(new Named("")))
			.withMessageContaining(".name ");
		assertThatIllegalArgumentException().isThrownBy(() -> checked.encode(new Escaped("tea & milk")))
			.withMessageContaining(".text ");
	}

	@Test
	void aFlatRecordIsRefusedIfTheMapperReplacesItsNull() {
		MessageCodec checked = new JsonCodec(JsonMapper.builder()
			.withConfigOverride(String.class,
					(texts) -> texts.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
			.build()).checked();
		checked.encode(new Note("a"));
		assertThatIllegalArgumentException().isThrownBy(() -> checked.encode(new Note(null)))
			.withMessageContaining(".text ");
	}

	@Test
	void recordsThatFormACycleAreCompared() {
		Parent parent = new Parent("a", new ArrayList<>());
		parent.children().add(new Child(parent));
		Parent copy = new Parent("a", new ArrayList<>());
		copy.children().add(new Child(copy));
		assertThat(new Differences(new JsonMapper(), new HashMap<>()).between(parent, copy)).isEmpty();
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
	}

	record Line(String name, List<String> tags, LocalDateTime due, Size size) {
	}

	enum Size {

		SMALL

	}

	record Note(String text) {
	}

	record Named(String name) {

		public String getName() {
			return this.name.isBlank() ? "anonymous" : this.name;
		}

	}

	record Escaped(String text) {

		Escaped {
			text = text.replace("&", "&amp;");
		}

	}

	record Parent(String name, List<Child> children) {
	}

	record Child(Parent parent) {
	}

}
