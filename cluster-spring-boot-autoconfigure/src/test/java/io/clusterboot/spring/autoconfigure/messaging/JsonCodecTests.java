package io.clusterboot.spring.autoconfigure.messaging;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import io.clusterboot.internal.spring.messaging.JsonCodec;
import io.clusterboot.messaging.MessageCodec;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the choice of the mapper of {@link JsonCodec}.
 */
class JsonCodecTests {

	private static final Order ORDER = new Order(new BigDecimal("1.50"), Instant.parse("2030-01-01T10:15:30.123Z"),
			Duration.ofMinutes(90), DayOfWeek.MONDAY, Optional.of("fragile"));

	private final ApplicationContextRunner withoutMapper = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	@Test
	void readsRecordsWithoutAddingAMapperToTheApplication() {
		this.withoutMapper.run((context) -> {
			assertThat(context).doesNotHaveBean(JsonMapper.class);
			byte[] withUnknownField = json(context).replace("{", "{\"addedLater\":1,").getBytes(StandardCharsets.UTF_8);
			assertThat(context.getBean(MessageCodec.class).decode(withUnknownField, Order.class)).isEqualTo(ORDER);
		});
	}

	@Test
	void writesTheSameJsonWithoutAMapperAsWithThatOfSpringBoot() {
		this.withoutMapper
			.run((worker) -> this.withoutMapper.withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class))
				.run((web) -> assertThat(json(worker)).isEqualTo(json(web))));
	}

	@Test
	void usesTheMapperOfTheApplication() {
		JsonMapper mapper = JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();
		this.withoutMapper.withBean(JsonMapper.class, () -> mapper)
			.run((context) -> assertThat(json(context)).contains("\"unit_price\":1.50"));
	}

	private static String json(ApplicationContext context) {
		return new String(context.getBean(MessageCodec.class).encode(ORDER), StandardCharsets.UTF_8);
	}

	record Order(BigDecimal unitPrice, Instant placed, Duration validity, DayOfWeek delivery, Optional<String> note) {
	}

}
