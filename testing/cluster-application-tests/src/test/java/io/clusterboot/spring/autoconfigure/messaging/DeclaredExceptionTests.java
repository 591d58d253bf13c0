package io.clusterboot.spring.autoconfigure.messaging;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.micrometer.observation.ObservationRegistry;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests that the message and the fields of an exception reach its caller. */
class DeclaredExceptionTests {

	/** Longer than the message of a {@code HandlerFailedException}. */
	private static final String MESSAGE = "Taken\n€" + "x".repeat(2000);

	@Test
	@Tag("slow")
	@Tag("patient")
	void fromAServiceOnAnotherMember() {
		TwoNodes.run(TwoNodes.runner().withUserConfiguration(Caller.class),
				TwoNodes.runner()
					.withBean(FullSeats.class)
					.withBean(ObservationRegistry.class, ObservationRegistry::create),
				(one, two) -> assertIsReal(catchThrowable(one.getBean(Seats.class)::book)));
	}

	@Test
	void fromAnEntityAndItsActivation() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(ClusterEntitiesAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withUserConfiguration(FullFlight.class)
			.run((context) -> {
				ClusterEntities entities = context.getBean(ClusterEntities.class);
				Flight flight = entities.get(Flight.class, "full");
				List<ThrowingCallable> calls = List.of(flight::book, entities.get(Flight.class, "cancelled")::book);
				assertThat(calls).allSatisfy((call) -> assertThatThrownBy(call).satisfies(this::assertIsReal));
				assertThat(flight.bookLater()).failsWithin(Patience.LIMIT)
					.withThrowableThat()
					.havingCause()
					.satisfies(this::assertIsReal);
			});
	}

	private void assertIsReal(Throwable caught) {
		assertThat(caught).isExactlyInstanceOf(BookingException.class)
			.hasMessage(MESSAGE)
			.hasFieldOrPropertyWithValue("status", 409)
			.hasFieldOrPropertyWithValue("seat", null);
	}

	static class BookingException extends RuntimeException {

		final int status;

		final String seat;

		BookingException(String message) {
			this(message, 500, "any");
		}

		BookingException(String message, int status, String seat) {
			super(message);
			this.status = status;
			this.seat = seat;
		}

	}

	static class TakenException extends BookingException {

		TakenException() {
			super(MESSAGE, 409, null);
		}

	}

	@ClusterExchange
	interface Seats {

		void book() throws BookingException;

	}

	@ImportClusterServices(Seats.class)
	static class Caller {

	}

	static class FullSeats implements Seats {

		@Override
		public void book() {
			throw new TakenException();
		}

	}

	interface Flight {

		void book() throws BookingException;

		CompletableFuture<Void> bookLater() throws BookingException;

	}

	@ClusterEntity(Flight.class)
	static class FullFlight implements Flight, EntityLifecycle {

		@Override
		public void activate(EntityContext context) {
			if (context.id().equals("cancelled")) {
				throw new BookingException(MESSAGE, 409, null);
			}
		}

		@Override
		public void book() {
			throw new TakenException();
		}

		@Override
		public CompletableFuture<Void> bookLater() {
			return CompletableFuture.runAsync(this::book);
		}

	}

}
