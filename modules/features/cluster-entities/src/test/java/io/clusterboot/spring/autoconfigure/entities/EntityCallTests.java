package io.clusterboot.spring.autoconfigure.entities;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

import com.example.contract.entities.EntityApplications.Counter;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.core.NestedExceptionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the references, the return types and the exceptions of entities, in a slice
 * without a cluster.
 */
@SpringBootTest(classes = EntityCallTests.OpenRoom.class, webEnvironment = WebEnvironment.NONE)
@ImportAutoConfiguration(ClusterEntitiesAutoConfiguration.class)
class EntityCallTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final String id = UUID.randomUUID().toString();

	@Autowired
	private ClusterEntities entities;

	private Room room() {
		return this.entities.get(Room.class, this.id);
	}

	@Test
	void referencesAreValues() {
		assertThat(room()).isEqualTo(room())
			.hasSameHashCodeAs(room())
			.isNotEqualTo(this.entities.get(Room.class, "other"))
			.isNotEqualTo(this.entities.get(Counter.class, this.id))
			.hasToString("Room '" + this.id + "'");
	}

	@Test
	void refusesBadIdsAndTypes() {
		Stream.of("", null, "x".repeat(256))
			.forEach(
					(bad) -> assertThatIllegalArgumentException().isThrownBy(() -> this.entities.get(Room.class, bad)));
		assertThatIllegalArgumentException().isThrownBy(() -> this.entities.get(OpenRoom.class, "a"))
			.withMessageContaining("is not an interface");
	}

	@Test
	void copiesValuesWithTheirResolvedTypes() {
		Guest guest = new Guest("Ada");
		assertThat(room().isFree()).isTrue();
		room().put(guest);
		assertThat(room().find()).get().isEqualTo(guest).isNotSameAs(guest);
		room().put(null);
		assertThat(room().find()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void onlyADeclaredExceptionReachesTheCallerAndKeepsTheInstance(Fault fault) throws Exception {
		room().put(new Guest("Ada"));
		assertThatThrownBy(() -> room().fail(fault)).isExactlyInstanceOf(fault.caught).hasMessageEndingWith("no");
		assertThat(room().isFree()).isEqualTo(fault.caught == HandlerFailedException.class);
		room().put(new Guest("Ada"));
		assertThat(room().failLater(fault)).failsWithin(TIMEOUT)
			.withThrowableThat()
			.havingCause()
			.isExactlyInstanceOf(fault.caught);
		assertThat(room().isFree()).isEqualTo(fault.caught == HandlerFailedException.class);
	}

	@Test
	void aStageThatIsNoFullFutureAnswers() {
		assertThat(room().name()).succeedsWithin(TIMEOUT).isEqualTo(this.id);
	}

	@Test
	void cycleFailsAtOnceInEachStyle() {
		List<Function<List<String>, String>> styles = List.of(room()::walk, (path) -> room().walkLater(path).join(),
				(path) -> room().walkReactively(path).block());
		for (Function<List<String>, String> style : styles) {
			assertThat(style.apply(List.of("b", "c"))).isEqualTo("c");
			assertThatException().isThrownBy(() -> style.apply(List.of("b", this.id)))
				.extracting(NestedExceptionUtils::getMostSpecificCause)
				.isInstanceOf(EntityCycleException.class)
				.asString()
				.contains(room() + " -> Room 'b' -> " + room());
		}
	}

	record Guest(String name) {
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

	enum Fault {

		DECLARED(IOException.class, IOException.class), SUBCLASS(FileNotFoundException.class, IOException.class),
		PERMITTED(FullException.class, FullException.class),
		DECLARED_UNCHECKED(NumberFormatException.class, IllegalArgumentException.class),
		UNCHECKED(IllegalStateException.class, HandlerFailedException.class);

		private final Class<? extends Exception> thrown;

		private final Class<?> caught;

		Fault(Class<? extends Exception> thrown, Class<?> caught) {
			this.thrown = thrown;
			this.caught = caught;
		}

		Exception create() throws ReflectiveOperationException {
			return this.thrown.getDeclaredConstructor(String.class).newInstance("no");
		}

	}

	interface Slot<T> {

		void put(T value);

		Optional<T> find();

		default boolean isFree() {
			return find().isEmpty();
		}

	}

	interface Room extends Slot<Guest> {

		void fail(Fault fault) throws IOException, RefusedException, IllegalArgumentException, Exception;

		CompletionStage<Void> failLater(Fault fault)
				throws IOException, RefusedException, IllegalArgumentException, Exception;

		CompletionStage<String> name();

		String walk(List<String> path);

		CompletableFuture<String> walkLater(List<String> path);

		Mono<String> walkReactively(List<String> path);

	}

	@ClusterEntity(Room.class)
	static class OpenRoom implements Room, EntityLifecycle {

		private final ClusterEntities entities;

		private String id;

		private Guest guest;

		OpenRoom(ClusterEntities entities) {
			this.entities = entities;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
		}

		@Override
		public void put(Guest value) {
			this.guest = value;
		}

		@Override
		public Optional<Guest> find() {
			return Optional.ofNullable(this.guest);
		}

		@Override
		public void fail(Fault fault) throws Exception {
			throw fault.create();
		}

		@Override
		public CompletionStage<Void> failLater(Fault fault) throws Exception {
			return CompletableFuture.failedStage(fault.create());
		}

		@Override
		public CompletionStage<String> name() {
			return CompletableFuture.completedStage(this.id);
		}

		@Override
		public String walk(List<String> path) {
			return path.isEmpty() ? this.id : next(path).walk(path.subList(1, path.size()));
		}

		@Override
		public CompletableFuture<String> walkLater(List<String> path) {
			return path.isEmpty() ? CompletableFuture.completedFuture(this.id)
					: this.entities.get(Room.class, "hall")
						.walkLater(List.of())
						.thenCompose((hall) -> next(path).walkLater(path.subList(1, path.size())));
		}

		@Override
		public Mono<String> walkReactively(List<String> path) {
			return path.isEmpty() ? Mono.just(this.id) : Mono.delay(Duration.ofMillis(1))
				.flatMap((tick) -> next(path).walkReactively(path.subList(1, path.size())));
		}

		private Room next(List<String> path) {
			return this.entities.get(Room.class, path.get(0));
		}

	}

}
