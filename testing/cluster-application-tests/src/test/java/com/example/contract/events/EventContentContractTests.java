package com.example.contract.events;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.AbstractSet;
import java.util.Currency;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import com.example.contract.Members;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An event arrives as it was published, whatever the application has set up for the JSON
 * of its web API. If JSON cannot preserve it, it is refused.
 */
@ParameterizedClass
@ValueSource(strings = { "always", "non_empty", "non_default" })
@Tag("slow")
@Tag("patient")
class EventContentContractTests {

	private static final Members MEMBERS = new Members();

	private static ApplicationContext publisher;

	private static Inbox inbox;

	@Parameter
	String inclusion;

	@BeforeParameterizedClassInvocation
	static void start(String inclusion) {
		String property = "spring.jackson.default-property-inclusion=" + inclusion;
		publisher = MEMBERS.start(Inbox.class, property);
		inbox = MEMBERS.start(Inbox.class, property).getBean(Inbox.class);
	}

	@AfterParameterizedClassInvocation
	static void stop() {
		MEMBERS.close();
	}

	@Test
	void laterEventsOfAPlainRecordArriveAsExactlyAsTheFirst() {
		assertThat(List.of(new Booked("rent", 4L, new BigDecimal("2.50")), new Booked("", 0L, BigDecimal.ZERO),
				new Booked(null, null, null), new Booked(" tip ", Long.MIN_VALUE, new BigDecimal("2E+2"))))
			.allSatisfy((event) -> assertThat(send(event)).isEqualTo(event));
	}

	@Test
	void anUntypedIdAnOffsetAnEmptyListAndARelativePathArrive() {
		Filed event = new Filed(12L, OffsetDateTime.parse("2031-02-03T04:05-03:00"), List.of(), Path.of("in/scan.png"));
		assertThat(send(event)).isEqualTo(event);
	}

	@Test
	void finalFieldsOfABaseClassAndAccessorsWithoutGetArrive() {
		Approved event = new Approved("eve");
		assertThat(send(event)).usingRecursiveComparison().isEqualTo(event);
	}

	@Test
	void valueTypesOfTheJdkArrive() {
		Configured event = new Configured(Locale.JAPAN, Currency.getInstance("JPY"), Period.ofWeeks(2),
				EnumSet.of(DayOfWeek.FRIDAY), OptionalInt.empty(), Double.NaN);
		assertThat(send(event)).isEqualTo(event);
	}

	@Test
	void anEventThatJsonChangesIsRefusedWithTheNameOfItsField() {
		Map<Event, String> fields = Map.of(new Noted(Map.of("labels", Set.of("secret"), "weight", 1.5f)),
				"Noted.details[]", new Aborted(new IllegalStateException("secret")), "Aborted.reason");
		fields.forEach((event, field) -> assertThatExceptionOfType(UndeliveredException.class)
			.isThrownBy(() -> publisher.publishEvent(event))
			.withMessageContaining(field + " would change")
			.withMessageNotContaining("secret"));
		Noted next = new Noted(Map.of("labels", List.of("new"), "weight", 1.5));
		assertThat(send(next)).isEqualTo(next);
	}

	@Test
	void aLiveViewThatChangesWhileItIsPublishedIsSent() {
		Set<Integer> growing = new AbstractSet<>() {

			private int size;

			@Override
			public Iterator<Integer> iterator() {
				this.size++;
				return IntStream.range(0, this.size).iterator();
			}

			@Override
			public int size() {
				return this.size;
			}

		};
		assertThat(send(new Occupied(growing))).isInstanceOfSatisfying(Occupied.class,
				(event) -> assertThat(event.seats()).contains(0));
	}

	private static Object send(Event event) {
		publisher.publishEvent(event);
		Members.await(() -> !inbox.events.isEmpty());
		return inbox.events.remove();
	}

	@ClusterWide
	sealed interface Event {

	}

	record Booked(String purpose, Long account, BigDecimal amount) implements Event {
	}

	record Filed(Object id, OffsetDateTime time, List<String> labels, Path file) implements Event {
	}

	record Configured(Locale locale, Currency currency, Period term, Set<DayOfWeek> days, OptionalInt limit,
			double rate) implements Event {
	}

	record Noted(Map<String, Object> details) implements Event {
	}

	record Aborted(RuntimeException reason) implements Event {
	}

	record Occupied(Set<Integer> seats) implements Event {
	}

	abstract static class Identified {

		private final UUID id = UUID.randomUUID();

		public UUID getId() {
			return this.id;
		}

	}

	public static final class Approved extends Identified implements Event {

		private final String clerk;

		public Approved(String clerk) {
			this.clerk = clerk;
		}

		public String clerk() {
			return this.clerk;
		}

	}

	@ImportAutoConfiguration(JacksonAutoConfiguration.class)
	static class Inbox {

		final Queue<Object> events = new ConcurrentLinkedQueue<>();

		@EventListener({ Event.class, TopicGapEvent.class })
		void on(Object event) {
			this.events.add(event);
		}

		@Bean
		static SimpleModule centsAndStrippedText() {
			return new SimpleModule().addSerializer(BigDecimal.class, new ValueSerializer<BigDecimal>() {

				@Override
				public void serialize(BigDecimal amount, JsonGenerator json, SerializationContext context) {
					json.writeNumber(amount.setScale(2, RoundingMode.HALF_EVEN));
				}

			}).addDeserializer(String.class, new ValueDeserializer<String>() {

				@Override
				public String deserialize(JsonParser json, DeserializationContext context) {
					return json.getValueAsString().strip();
				}

			});
		}

	}

}
