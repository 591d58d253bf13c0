package io.clusterboot.spring.autoconfigure.messaging;

import java.io.InputStream;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageCodec;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.routing.WorkerPool;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterRouter;
import io.clusterboot.spring.ClusterRouterFactory;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.MemberTarget;
import io.clusterboot.testsupport.Patience;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.samples.clinic.PetClinic;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterListener @ClusterListener} methods.
 */
class ClusterListenerTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final ApplicationContextRunner node = TwoNodes.runner().withPropertyValues("clusterboot.roles=shop");

	@Test
	void parametersCanBeTheSenderHeadersAndTheMessage() {
		this.node.withUserConfiguration(Curious.class).run((context) -> {
			String self = context.getBean(Cluster.class).self().toString();
			assertThat(context.getBean(ClusterTemplate.class)
				.anyMember("shop")
				.withHeader("colour", "red")
				.ask("curious", "hat", String.class)).succeedsWithin(TIMEOUT)
				.isEqualTo("hat red null " + self + " curious");
		});
	}

	@Test
	void headersAreConvertedAndCanHaveDefaults() {
		this.node.withUserConfiguration(Headed.class).run((context) -> {
			MemberTarget shop = context.getBean(ClusterTemplate.class).anyMember("shop");
			assertThat(shop.withHeader("size", "42").ask("headed", context.getBean(Cluster.class).self(), String.class))
				.succeedsWithin(TIMEOUT)
				.isEqualTo("43 red Optional.empty {size=42}");
			assertThat(shop.ask("headed", context.getBean(Cluster.class).self(), String.class)).failsWithin(TIMEOUT)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.isInstanceOf(HandlerFailedException.class)
				.withMessageEndingWith("The message has no header 'size'");
		});
	}

	@Test
	void detectsListenersOfComponentsInASpringPackage() {
		this.node.withUserConfiguration(PetClinic.class)
			.run((context) -> assertThat(
					context.getBean(ClusterTemplate.class).anyMember("shop").ask("pets", "Leo", String.class))
				.succeedsWithin(TIMEOUT)
				.isEqualTo("Leo is well"));
	}

	@Test
	void nameAndConcurrencyCanBePlaceholders() {
		this.node.withPropertyValues("app.queue=orders", "app.workers=2")
			.withUserConfiguration(Placeholders.class)
			.run((context) -> {
				ClusterTemplate template = context.getBean(ClusterTemplate.class);
				CompletableFuture<String> first = template.anyMember("shop").ask("orders", "1", String.class);
				CompletableFuture<String> second = template.anyMember("shop").ask("orders", "2", String.class);
				// Each listener waits until the other one runs as well.
				assertThat(first).succeedsWithin(TIMEOUT).isEqualTo("1");
				assertThat(second).succeedsWithin(TIMEOUT).isEqualTo("2");
			});
	}

	@Test
	void listenerCanReturnAFutureAListOrAFlux() {
		this.node.withUserConfiguration(Answers.class).run((context) -> {
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			assertThat(template.anyMember("shop").ask("later", "x", String.class)).succeedsWithin(TIMEOUT)
				.isEqualTo("later x");
			assertThat(template.anyMember("shop").ask("list", "x", new ParameterizedTypeReference<List<Item>>() {
			})).succeedsWithin(TIMEOUT).isEqualTo(List.of(new Item("x", 1), new Item("x", 2)));
			assertThat(template.anyMember("shop").ask("flux", "x", new ParameterizedTypeReference<List<Item>>() {
			})).succeedsWithin(TIMEOUT).isEqualTo(List.of(new Item("x", 1), new Item("x", 2)));
			assertThat(template.anyMember("shop").ask("nothing", "x", String.class)).succeedsWithin(TIMEOUT).isNull();
		});
	}

	@Test
	void askFailsIfTheReturnedFutureFails() {
		this.node.withUserConfiguration(Answers.class)
			.run((context) -> assertThat(
					context.getBean(ClusterTemplate.class).anyMember("shop").ask("later", "", String.class))
				.failsWithin(TIMEOUT)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.isInstanceOf(HandlerFailedException.class)
				.withMessageEndingWith("nothing to say"));
	}

	@Test
	void listenerCanReturnAnOptional() {
		this.node.withUserConfiguration(Answers.class).run((context) -> {
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			assertThat(template.anyMember("shop").ask("find", "x", String.class)).succeedsWithin(TIMEOUT)
				.isEqualTo("found x");
			assertThat(template.anyMember("shop").ask("find", "", String.class)).succeedsWithin(TIMEOUT).isNull();
		});
	}

	@Test
	void payloadIsValidated() {
		this.node.withConfiguration(AutoConfigurations.of(ValidationAutoConfiguration.class))
			.withUserConfiguration(Validated.class)
			.run((context) -> {
				MemberTarget shop = context.getBean(ClusterTemplate.class).anyMember("shop");
				assertThat(shop.ask("order", new Order("hat", 1), String.class)).succeedsWithin(TIMEOUT)
					.isEqualTo("hat");
				assertThat(shop.ask("order", new Order("", 0), String.class)).failsWithin(TIMEOUT)
					.withThrowableOfType(ExecutionException.class)
					.havingCause()
					.isInstanceOf(HandlerFailedException.class)
					.withMessageEndingWith(
							"The payload is invalid: 'count' must be greater than 0, " + "'item' must not be blank");
			});
	}

	@Test
	void ofSeveralValidatorsTheOneWithTheUsualNameCounts() {
		this.node.withUserConfiguration(Validated.class)
			.withBean("validator", LocalValidatorFactoryBean.class)
			.withBean("mvcValidator", LocalValidatorFactoryBean.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void failsIfThereIsNoValidatorForAPayload() {
		this.node.withUserConfiguration(Validated.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("Add spring-boot-starter-validation"));
	}

	@Test
	void payloadCanBeOfASealedType() {
		this.node.withUserConfiguration(Shapes.class).run((context) -> {
			MemberTarget shop = context.getBean(ClusterTemplate.class).anyMember("shop");
			assertThat(shop.ask("area", new Square(3), Integer.class)).succeedsWithin(TIMEOUT).isEqualTo(9);
			assertThat(shop.ask("area", new Rectangle(2, 3), Integer.class)).succeedsWithin(TIMEOUT).isEqualTo(6);
		});
	}

	@Test
	void failsIfThePayloadTypeIsAbstractAndNotSealed() {
		this.node.withUserConfiguration(Anything.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("is of type java.lang.Object")
				.hasMessageContaining("Use a concrete or a sealed type"));
	}

	@Test
	void failsIfThePayloadIsAStream() {
		this.node.withUserConfiguration(Upload.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("uses java.io.InputStream as a message, which cannot be sent")
				.hasMessageContaining("Use byte[]"));
	}

	@Test
	void listenersExistBeforeTheirLazyBeansAreUsed() {
		this.node
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withUserConfiguration(Answers.class)
			.run((context) -> assertThat(
					context.getBean(ClusterTemplate.class).anyMember("shop").ask("later", "x", String.class))
				.succeedsWithin(TIMEOUT)
				.isEqualTo("later x"));
	}

	@Test
	void aPoolExistsDespiteLazyInitialization() {
		this.node
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withInitializer((context) -> ((GenericApplicationContext) context).registerBean(WorkerPool.class,
					() -> context.getBean(ClusterRouterFactory.class)
						.createPool("labels", (number) -> (message) -> "printed", String.class)))
			.withPropertyValues("clusterboot.routers.labels.pool.max-total=1",
					"clusterboot.routers.labels.pool.max-per-node=1")
			.run((context) -> assertThat(context.getBean(ClusterRouter.class).ask("x", String.class))
				.succeedsWithin(TIMEOUT)
				.isEqualTo("printed"));
	}

	@Test
	void rejectsAPayloadOfAnUnsupportedType() {
		this.node.withUserConfiguration(Curious.class)
			.run((context) -> assertThat(context.getBean(ClusterTemplate.class)
				.anyMember("shop")
				.ask("curious", new Item("hat", 1), String.class)).failsWithin(TIMEOUT)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.isInstanceOf(UndeliveredException.class)
				.withMessageContaining("[String] and not 'Item'")
				.satisfies((failure) -> assertThat(((UndeliveredException) failure).reason())
					.isEqualTo(Reason.UNKNOWN_TYPE)));
	}

	@Test
	void failsIfTwoMethodsHandleTheSameNameAndType() {
		this.node.withUserConfiguration(Twice.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("Two @ClusterListener methods named 'twice' have a payload of type 'String'"));
	}

	@Test
	void failsIfAMethodHasNoPayload() {
		this.node.withUserConfiguration(Empty.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("has no parameter for the payload"));
	}

	@Test
	void recordsRequireJackson() {
		this.node.withClassLoader(new FilteredClassLoader(JsonMapper.class)).run((context) -> {
			assertThat(context).hasNotFailed().doesNotHaveBean(MessageCodec.class);
			assertThat(context.getBean(ClusterTemplate.class)
				.anyMember("shop")
				.ask("list", new Item("x", 1), String.class)).failsWithin(TIMEOUT)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.withMessageContaining("No codec for " + Item.class.getName());
		});
	}

	@Test
	void codecOfTheApplicationPrecedesJson() {
		this.node.withUserConfiguration(Curious.class)
			.withBean(MessageCodec.class, ItemCodec::new)
			.run((context) -> assertThat(context.getBean(Codecs.class).of(Item.class)).isInstanceOf(ItemCodec.class));
	}

	record Item(String name, int number) {
	}

	record Order(@NotBlank String item, @Positive int count) {
	}

	sealed interface Shape permits Square, Rectangle {

	}

	record Square(int side) implements Shape {
	}

	record Rectangle(int width, int height) implements Shape {
	}

	@Configuration(proxyBeanMethods = false)
	static class Validated {

		@ClusterListener("order")
		String order(@Valid Order order) {
			return order.item();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Shapes {

		@ClusterListener("area")
		int area(Shape shape) {
			return (shape instanceof Rectangle rectangle) ? rectangle.width() * rectangle.height()
					: ((Square) shape).side() * ((Square) shape).side();
		}

	}

	static class Upload {

		@ClusterListener("upload")
		void upload(InputStream content) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Anything {

		@ClusterListener("anything")
		void anything(Object payload) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Curious {

		@ClusterListener("curious")
		String curious(@Header("colour") String colour, String payload, NodeId sender,
				@Header("size") @Nullable String size, IncomingMessage message) {
			return payload + " " + colour + " " + size + " " + sender + " " + message.handler();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Headed {

		@ClusterListener("headed")
		String headed(@Payload NodeId payload, @Header int size, @Header(defaultValue = "red") String colour,
				@Header("shape") Optional<String> shape, @Headers Map<String, String> all) {
			return (size + 1) + " " + colour + " " + shape + " " + all;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Placeholders {

		private final CountDownLatch both = new CountDownLatch(2);

		@ClusterListener(value = "${app.queue}", concurrency = "${app.workers}")
		String order(String order) throws InterruptedException {
			this.both.countDown();
			if (!this.both.await(Patience.SECONDS, TimeUnit.SECONDS)) {
				throw new IllegalStateException("the other one is not handled at the same time");
			}
			return order;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Answers {

		@ClusterListener("later")
		CompletableFuture<String> later(String text) {
			return CompletableFuture.supplyAsync(() -> {
				if (text.isEmpty()) {
					throw new IllegalArgumentException("nothing to say");
				}
				return "later " + text;
			});
		}

		@ClusterListener("list")
		List<Item> list(String name) {
			return List.of(new Item(name, 1), new Item(name, 2));
		}

		@ClusterListener("flux")
		Flux<Item> flux(String name) {
			return Flux.range(1, 2).map((number) -> new Item(name, number));
		}

		@ClusterListener("find")
		Optional<String> find(String name) {
			return name.isEmpty() ? Optional.empty() : Optional.of("found " + name);
		}

		@ClusterListener("nothing")
		void nothing(String text) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Twice {

		@ClusterListener("twice")
		void first(String text) {
		}

		@ClusterListener("twice")
		void second(String text) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Empty {

		@ClusterListener("empty")
		void empty(NodeId sender) {
		}

	}

	private static final class ItemCodec implements MessageCodec {

		@Override
		public boolean supports(Type type) {
			return type == Item.class;
		}

		@Override
		public byte[] encode(Object payload) {
			return ((Item) payload).name().getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public Object decode(byte[] bytes, Type type) {
			return new Item(new String(bytes, StandardCharsets.UTF_8), 0);
		}

	}

}
