package io.clusterboot.spring.autoconfigure.messaging;

import java.io.InputStream;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import com.google.protobuf.StringValue;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageCodec;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.TypedPayload;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.MemberTarget;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that arguments and answers arrive as services and listeners declare them. A
 * message to the member itself is encoded like any other.
 */
@Tag("slow")
@Tag("patient")
class DeclaredTypesTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private static final Book BOOK = new Book("Emma");

	private static final List<Payment> PAYMENTS = List.of(new Card(7), new Voucher(7), Cash.COINS);

	private final ApplicationContextRunner node = TwoNodes.runner();

	@Test
	void servicesReceiveAndAnswerWithTheTypesOfTheirSuperInterfaces() {
		this.node.withUserConfiguration(Services.class).run((context) -> {
			assertArrives(context.getBean(Books.class), 7L, BOOK);
			assertThat(context.getBean(Blobs.class).one(StringValue.of("a"))).isEqualTo(StringValue.of("a"));
			assertArrives(context.getBean(Outcomes.class), "key", new Done<>(PAYMENTS));
			assertArrives(context.getBean(Outcomes.class), "key", new Refused<>("no funds"));
			Echo<String, String> inherited = context.getBean(Titles.class);
			assertThat(inherited.first(List.of("Emma"))).as("declared again").isEqualTo("Emma");
		});
	}

	private static <K, T> void assertArrives(Echo<K, T> echo, K key, T value) {
		assertThat(echo.one(value)).isEqualTo(value);
		assertThat(echo.narrow(value)).isEqualTo(value);
		assertThat(echo.first(List.of(value))).isEqualTo(value);
		assertThat(echo.group(key, value)).isEqualTo(Map.of(key, List.of(value)));
		assertThat(echo.optional(value)).contains(value);
		assertThat(echo.later(value)).succeedsWithin(TIMEOUT).isEqualTo(new Page<>(List.of(value)));
		assertThat(echo.mono(value).block(TIMEOUT)).isEqualTo(value);
		assertThat(echo.flux(value).collectList().block(TIMEOUT)).containsExactly(value, value);
	}

	@Test
	void arraysAndSealedTypesArrive() {
		this.node.withUserConfiguration(Services.class).run((context) -> {
			assertThat(context.getBean(Books.class).array(new Book[] { BOOK })).containsExactly(BOOK);
			Payments payments = context.getBean(Payments.class);
			PAYMENTS.forEach((payment) -> assertArrives(payments, 1, payment));
			assertThat(payments.array(new Card[] { new Card(1) })).containsExactly(new Card(1));
		});
	}

	@Test
	void codecOfTheApplicationReceivesTheResolvedType() {
		BookCodec codec = new BookCodec();
		this.node.withUserConfiguration(Services.class).withBean(MessageCodec.class, () -> codec).run((context) -> {
			assertThat(context.getBean(Books.class).first(List.of(BOOK))).isEqualTo(BOOK);
			assertThat(codec.decoded).containsExactly(Book.class);
		});
	}

	/** The texts are what commit 439da3da sends for these calls, and what it answers. */
	@Test
	void callsAndAnswersKeepTheFormatOfTheRelease() {
		this.node.withUserConfiguration(ReleasedClient.class)
			.withBean(MessageCodec.class, BookCodec::new)
			.run((context) -> {
				List<String> received = new CopyOnWriteArrayList<>();
				for (String method : List.of("text(Object)", "plain(String)", "bounded(Book)", "card(Card)",
						"cards(List)")) {
					context.getBean(Messenger.class).handle(HandlerRegistration.of("Released." + method, (message) -> {
						byte[] argument = ((Arguments) message.payload()).values().get(0);
						received.add(new String(argument, StandardCharsets.UTF_8));
						return argument;
					}, Arguments.class));
				}
				Released client = context.getBean(Released.class);
				assertThat(List.of(client.text("a"), client.plain("a"), client.bounded(BOOK), client.card(new Card(7)),
						client.cards(List.of(new Card(7)))))
					.containsExactly("a", "a", BOOK, new Card(7), List.of(new Card(7)));
				assertThat(received).containsExactly("\"a\"", "a", "{\"title\":\"Emma\"}", "{\"number\":7}",
						"[{\"number\":7}]");
			});
	}

	@Test
	void servesACallOfTheRelease() {
		this.node.withUserConfiguration(Services.class).run((context) -> {
			byte[] quoted = "\"Emma\"".getBytes(StandardCharsets.UTF_8);
			byte[] answer = context.getBean(ClusterTemplate.class)
				.anyMember()
				.askAndWait("Titles.one(Object)", new Arguments(List.of(quoted)), byte[].class);
			assertThat(answer).isEqualTo(quoted);
		});
	}

	@Test
	void listenersReceiveAndAnswerWithTheirDeclaredTypes() {
		this.node.withUserConfiguration(Listeners.class).run((context) -> {
			MemberTarget member = context.getBean(ClusterTemplate.class).anyMember();
			ParameterizedTypeReference<List<Payment>> payments = new ParameterizedTypeReference<>() {
			};
			ParameterizedTypeReference<Outcome<Payment>> outcome = new ParameterizedTypeReference<>() {
			};
			assertThat(member.askAndWait("inherited", BOOK, Book.class)).isEqualTo(BOOK);
			assertThat(member.askAndWait("implemented", BOOK, Book.class)).isEqualTo(BOOK);
			assertThat(member.askAndWait("inherited-all", Set.of(BOOK), Book.class)).isEqualTo(BOOK);
			assertThat(member.askAndWait("generic-bean", Cash.COINS, Payment.class)).isEqualTo(Cash.COINS);
			assertThat(member.askAndWait("generic-bean", new Voucher(7), Payment.class)).isEqualTo(new Voucher(7));
			assertThat(member.askAndWait("generic-bean", new Card(7), Card.class)).isEqualTo(new Card(7));
			assertThat(member.askAndWait("payments", new TypedPayload(PAYMENTS, payments.getType()), payments))
				.isEqualTo(PAYMENTS);
			assertThat(
					member.askAndWait("outcome", new TypedPayload(new Done<>(Cash.COINS), outcome.getType()), outcome))
				.isEqualTo(new Done<>(Cash.COINS));
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void answerWhoseTypeTheCallerChoosesWorksForStringsAndCausesAWarning(CapturedOutput output) {
		this.node.withUserConfiguration(KeyLoader.class)
			.run((context) -> assertThat(context.getBean(Loader.class).<String>load("key")).containsExactly("key"));
		assertThat(output).contains("depends on the type variable T, which is not known when the answer arrives");
	}

	@Test
	void valueThatWouldChangeInPlaceOfATypeVariableIsRefusedUnlessObjectIsDeclared() {
		this.node.withUserConfiguration(OpenTypes.class).run((context) -> {
			Mirrors mirrors = context.getBean(Mirrors.class);
			assertThat(mirrors.<Long>chosen(7L)).isEqualTo(7L);
			assertThatException().isThrownBy(() -> mirrors.chosen(BOOK))
				.withStackTraceContaining("would change from Book to LinkedHashMap");
			assertThat(mirrors.one(BOOK)).isEqualTo(Map.of("title", "Emma"));
		});
	}

	@Test
	void clientOfAStreamIsRefused() {
		this.node.withUserConfiguration(UnusualClients.class)
			.run((context) -> assertThatException().isThrownBy(() -> context.getBean(Uploads.class))
				.havingRootCause()
				.withMessageContaining("uses java.io.InputStream as a message"));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void onlyTheSideThatDecodesAnInterfaceWarns(CapturedOutput output) {
		this.node.withBean(LocalTasks.class).withUserConfiguration(UnusualClients.class).run((context) -> {
			String warning = "DeclaredTypesTests$Task cannot be read for the method";
			assertThat(output).containsOnlyOnce(warning).contains("Tasks.submit(").doesNotContain("Tasks.open(");
			context.getBean(Tasks.class).submit(null);
			assertThat(output).containsOnlyOnce("Tasks.submit(").containsOnlyOnce("Tasks.open(");
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void genericServiceCausesAWarningUnlessItsValuesArePlainJson(CapturedOutput output) {
		String advice = "Put @ClusterExchange on an interface that extends Box with its type arguments";
		this.node.withBean(TextBox.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain(advice);
		this.node.withBean(BookBox.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains(advice);
	}

	record Book(String title) {
	}

	@SuppressWarnings("UnusedTypeParameter")
	record Id<T>(long value) {
	}

	record Page<T>(List<T> items) {
	}

	sealed interface Payment {

	}

	record Card(int number) implements Payment {
	}

	record Voucher(int number) implements Payment {
	}

	enum Cash implements Payment {

		COINS {
		}

	}

	sealed interface Outcome<T> {

	}

	record Done<V>(V value) implements Outcome<V> {
	}

	record Refused<V>(String reason) implements Outcome<V> {
	}

	interface Echo<K, T> {

		T one(T value);

		<S extends T> S narrow(S value);

		T first(List<? extends T> values);

		Map<K, List<T>> group(K key, T value);

		T[] array(T[] values);

		Optional<T> optional(T value);

		CompletableFuture<Page<T>> later(T value);

		Mono<? extends T> mono(T value);

		Flux<T> flux(T value);

	}

	/** Its variable has the name of another one of its parent. */
	interface Numbered<K> extends Echo<Long, K> {

	}

	@ClusterExchange
	interface Books extends Numbered<Book> {

	}

	@ClusterExchange
	interface Payments extends Echo<Integer, Payment> {

	}

	@ClusterExchange
	interface Outcomes extends Echo<String, Outcome<List<Payment>>> {

	}

	@ClusterExchange
	interface Titles extends Echo<String, String> {

		@Override
		String first(List<? extends String> values);

	}

	interface Single<T> {

		T one(T value);

	}

	@ClusterExchange
	interface Blobs extends Single<StringValue> {

	}

	static class LocalEcho<K, T> implements Echo<K, T> {

		@Override
		public T one(T value) {
			return value;
		}

		@Override
		public <S extends T> S narrow(S value) {
			return value;
		}

		@Override
		public T first(List<? extends T> values) {
			return values.get(0);
		}

		@Override
		public Map<K, List<T>> group(K key, T value) {
			return Map.of(key, List.of(value));
		}

		@Override
		public T[] array(T[] values) {
			return values;
		}

		@Override
		public Optional<T> optional(T value) {
			return Optional.of(value);
		}

		@Override
		public CompletableFuture<Page<T>> later(T value) {
			return CompletableFuture.completedFuture(new Page<>(List.of(value)));
		}

		@Override
		public Mono<? extends T> mono(T value) {
			return Mono.just(value);
		}

		@Override
		public Flux<T> flux(T value) {
			return Flux.just(value).repeat(1);
		}

	}

	static class LocalBooks extends LocalEcho<Long, Book> implements Books {

	}

	static class LocalPayments extends LocalEcho<Integer, Payment> implements Payments {

	}

	static class LocalOutcomes extends LocalEcho<String, Outcome<List<Payment>>> implements Outcomes {

	}

	static class LocalTitles extends LocalEcho<String, String> implements Titles {

	}

	static class LocalBlobs implements Blobs {

		@Override
		public StringValue one(StringValue value) {
			return value;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices({ Books.class, Payments.class, Outcomes.class, Titles.class, Blobs.class })
	@Import({ LocalBooks.class, LocalPayments.class, LocalOutcomes.class, LocalTitles.class, LocalBlobs.class })
	static class Services {

	}

	interface Variables<T, B extends Book> {

		T text(T text);

		B bounded(B book);

	}

	@ClusterExchange
	interface Released extends Variables<String, Book> {

		String plain(String text);

		Card card(Card card);

		List<Card> cards(List<Card> cards);

		/** It works, as no task is sent. */
		void cancel(Id<Task> id);

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Released.class)
	static class ReleasedClient {

	}

	abstract static class Inbox<T> {

		@ClusterListener("inherited")
		T one(T value) {
			return value;
		}

		@ClusterListener("inherited-all")
		T any(Collection<T> values) {
			return values.iterator().next();
		}

	}

	static class Mirror<T> {

		@ClusterListener("generic-bean")
		T one(T value) {
			return value;
		}

	}

	/** The compiler copies the annotation to a bridge method. */
	static class Shelf implements Single<Book> {

		@Override
		@ClusterListener("implemented")
		public Book one(Book book) {
			return book;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Shelf.class)
	static class Listeners extends Inbox<Book> {

		@Bean
		Mirror<Payment> mirror() {
			return new Mirror<>();
		}

		@ClusterListener("payments")
		Flux<Payment> payments(List<Payment> payments) {
			return Flux.fromIterable(payments);
		}

		@ClusterListener("outcome")
		Outcome<Payment> outcome(Outcome<Payment> outcome) {
			return outcome;
		}

	}

	@ClusterExchange
	interface Loader {

		<T> List<T> load(String key);

	}

	@ImportClusterServices(Loader.class)
	static class KeyLoader implements Loader {

		@Override
		@SuppressWarnings("unchecked")
		public <T> List<T> load(String key) {
			return (List<T>) List.of(key);
		}

	}

	@ClusterExchange
	interface Mirrors extends Single<Object> {

		<T> T chosen(T value);

	}

	@ImportClusterServices(Mirrors.class)
	static class OpenTypes implements Mirrors {

		@Override
		public Object one(Object value) {
			return value;
		}

		@Override
		public <T> T chosen(T value) {
			return value;
		}

	}

	interface Task {

	}

	@ClusterExchange
	interface Tasks {

		void submit(Task task);

		List<Task> open();

	}

	static class LocalTasks implements Tasks {

		@Override
		public void submit(Task task) {
		}

		@Override
		public List<Task> open() {
			return List.of();
		}

	}

	@ClusterExchange
	interface Uploads extends Single<InputStream> {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices({ Tasks.class, Uploads.class })
	static class UnusualClients {

	}

	@ClusterExchange
	interface Box<T> {

		void put(T value);

	}

	static class BookBox implements Box<Book> {

		@Override
		public void put(Book value) {
		}

	}

	static class TextBox implements Box<String> {

		@Override
		public void put(String value) {
		}

	}

	/** Has only the methods that the release has. */
	private static final class BookCodec implements MessageCodec {

		private final List<Type> decoded = new CopyOnWriteArrayList<>();

		@Override
		public boolean supports(Type type) {
			return type == Book.class;
		}

		@Override
		public byte[] encode(Object payload) {
			return ((Book) payload).title().getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public Object decode(byte[] bytes, Type type) {
			this.decoded.add(type);
			return new Book(new String(bytes, StandardCharsets.UTF_8));
		}

	}

}
