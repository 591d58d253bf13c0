package io.clusterboot.internal.spring.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.entities.EntitySchedule;
import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link ScheduledMethod}. */
class ScheduledMethodTests {

	private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

	@Test
	void readsACronExpressionWithItsZone() {
		assertThat(read(Daily.class).get(0).rule().policy().due(RunRecord.first(NOON.minusSeconds(9)), NOON, NOON))
			.isEqualTo(NOON);
	}

	@Test
	void readsAnIntervalWithItsUnit() {
		assertThat(read(Rated.class).get(0).rule()).isEqualTo(
				new RunRule("run", new IntervalPolicy(true, Duration.ofSeconds(10), Duration.ofSeconds(2)), null));
	}

	@Test
	void readsEachAnnotationThatIsNotDisabled() {
		assertThat(read(Several.class)).extracting((schedule) -> schedule.rule().policy().describe())
			.containsExactlyInAnyOrder("fixed delay 5s", "once, initial delay 1ms");
	}

	@ParameterizedTest
	@CsvSource({ "Reactive, asynchronous", "Later, asynchronous", "WithParameter, has parameters", "Hidden, private",
			"Routed, names a scheduler", "Spinning, must be positive", "Invalid, invalid schedule" })
	void refusesWhatCannotRunAsACall(String name, String problem) throws Exception {
		Class<?> type = Class.forName(getClass().getName() + "$" + name);
		assertThatExceptionOfType(InvalidEntityException.class).isThrownBy(() -> read(type))
			.withMessageContainingAll(name, problem, "run");
	}

	private static List<EntitySchedule> read(Class<?> type) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.addEmbeddedValueResolver((text) -> text.replace("${zone}", "Europe/Berlin"));
		return ScheduledMethod.of(new EntityDefinition("entity", type, Daily.class.getAnnotation(ClusterEntity.class)),
				beans, new Notices());
	}

	@ClusterEntity(ids = "ids")
	static class Daily {

		@Scheduled(cron = "0 0 14 * * *", zone = "${zone}")
		void run() {
		}

	}

	static class Rated {

		@Scheduled(fixedRate = 10, initialDelay = 2, timeUnit = TimeUnit.SECONDS)
		void run() {
		}

	}

	static class Several {

		@Scheduled(fixedDelayString = "5s")
		@Scheduled(initialDelay = 1)
		@Scheduled(cron = "-")
		void run() {
		}

	}

	static class Reactive {

		@Scheduled(fixedRate = 1)
		Mono<Void> run() {
			return Mono.empty();
		}

	}

	static class Later {

		@Scheduled(fixedRate = 1)
		CompletableFuture<Void> run() {
			return new CompletableFuture<>();
		}

	}

	static class WithParameter {

		@Scheduled(fixedRate = 1)
		void run(String id) {
		}

	}

	static class Hidden {

		@Scheduled(fixedRate = 1)
		@SuppressWarnings("UnusedMethod")
		private void run() {
		}

	}

	static class Routed {

		@Scheduled(fixedRate = 1, scheduler = "other")
		void run() {
		}

	}

	static class Spinning {

		@Scheduled(fixedDelay = 0)
		void run() {
		}

	}

	static class Invalid {

		@Scheduled(cron = "noon")
		void run() {
		}

	}

}
