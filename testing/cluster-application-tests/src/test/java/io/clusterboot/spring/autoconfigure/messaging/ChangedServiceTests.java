package io.clusterboot.spring.autoconfigure.messaging;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.clusterboot.internal.messaging.Answers;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests a client whose interface and classes differ from those of the service.
 */
@SuppressWarnings("SameNameButDifferent") // classes travel by their simple names
@Tag("slow")
@Tag("patient")
class ChangedServiceTests {

	@Test
	void argumentsAndAnswersMayHaveOtherFields() {
		run((depot) -> assertThat(depot.weigh(new Client.Parcel("3"))).isEqualTo(new Client.Slip(3, false)));
	}

	@Test
	void unreadableArgumentsAreCertainlyNotHandled() {
		run((depot) -> assertEachKindIsMalformed(depot, new Client.Parcel("heavy"), false));
	}

	@Test
	void anUnreadableAnswerMayBeHandled() {
		run((depot) -> assertEachKindIsMalformed(depot, new Client.Parcel(String.valueOf(Long.MAX_VALUE)), true));
	}

	private static void assertEachKindIsMalformed(Client depot, Client.Parcel parcel, boolean mayBeHandled) {
		List<ThrowingCallable> calls = List.of(() -> depot.weigh(parcel), () -> depot.optional(parcel),
				() -> Answers.await(depot.future(parcel)), () -> depot.mono(parcel).block(),
				() -> depot.flux(parcel).blockLast());
		assertThat(calls).allSatisfy((call) -> assertThatExceptionOfType(UndeliveredException.class).isThrownBy(call)
			.returns(Reason.MALFORMED, UndeliveredException::reason)
			.returns(mayBeHandled, UndeliveredException::mayBeHandled));
	}

	@Test
	void aSubclassArrivesAsTheClosestDeclaredException() {
		run((depot) -> {
			assertThatThrownBy(() -> depot.fail("file")).isExactlyInstanceOf(IOException.class).hasMessage("file");
			assertThatThrownBy(() -> depot.fail("path")).isExactlyInstanceOf(FileSystemException.class);
			assertThatThrownBy(() -> depot.fail("full")).isExactlyInstanceOf(FullException.class);
			assertThatExceptionOfType(HandlerFailedException.class).isThrownBy(() -> depot.fail("other"))
				.returns("IllegalStateException", HandlerFailedException::failureType);
		});
	}

	private static void run(Consumer<Client> test) {
		TwoNodes.run(TwoNodes.runner().withUserConfiguration(Caller.class),
				TwoNodes.runner().withPropertyValues("clusterboot.roles=depot").withBean(Scales.class),
				(one, two) -> test.accept(one.getBean(Client.class)));
	}

	@ImportClusterServices(Client.class)
	static class Caller {

	}

	@ClusterExchange(value = "Depot", role = "depot")
	interface Client {

		Slip weigh(Parcel parcel);

		@ClusterExchange("weigh(Parcel)")
		Optional<Slip> optional(Parcel parcel);

		@ClusterExchange("weigh(Parcel)")
		CompletableFuture<Slip> future(Parcel parcel);

		@ClusterExchange("weigh(Parcel)")
		Mono<Slip> mono(Parcel parcel);

		Flux<Slip> flux(Parcel parcel);

		void fail(String how) throws Exception, IOException, FileSystemException, RefusedException;

		record Parcel(String grams) {
		}

		record Slip(int grams, boolean paid) {
		}

	}

	@ClusterExchange
	interface Depot {

		Slip weigh(Parcel parcel);

		Flux<Slip> flux(Parcel parcel);

		void fail(String how) throws Exception, FileSystemException;

		record Parcel(long grams, int wrapping) {
		}

		record Slip(long grams) {
		}

	}

	static class Scales implements Depot {

		@Override
		public Slip weigh(Parcel parcel) {
			return new Slip(parcel.grams() + parcel.wrapping());
		}

		@Override
		public Flux<Slip> flux(Parcel parcel) {
			return Flux.just(weigh(parcel));
		}

		@Override
		public void fail(String how) throws Exception {
			throw switch (how) {
				case "file" -> new FileNotFoundException(how);
				case "path" -> new NoSuchFileException(how);
				case "full" -> new FullException(how);
				default -> new IllegalStateException(how);
			};
		}

	}

	abstract static sealed class RefusedException extends Exception {

		RefusedException(String message) {
			super(message);
		}

	}

	static final class FullException extends RefusedException {

		FullException(String message) {
			super(message);
		}

	}

}
