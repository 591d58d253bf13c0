package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.google.protobuf.StringValue;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.v1.JobUpdates;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.messaging.handler.annotation.Header;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.proxies;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

/**
 * Tests for the hints that a native image of an application needs.
 */
@Tag("slow")
class ClusterRuntimeHintsTests {

	private static RuntimeHints hints;

	@BeforeAll
	static void processAheadOfTime() throws ReflectiveOperationException {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		context.register(Application.class);
		DefaultGenerationContext generation = GenerationContexts.create();
		new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		hints = generation.getRuntimeHints();
	}

	@Test
	void registersTheMessagesAboutOwnershipAndTheGuardOfLifecycleBeans() throws ReflectiveOperationException {
		assertThat(reflection().onMethodInvocation(OwnershipReport.class.getMethod("parser"))).accepts(hints);
		assertThat(reflection().onMethodInvocation(JobUpdates.class.getMethod("parser"))).accepts(hints);
		assertThat(proxies().forInterfaces(ConfigurableListableBeanFactory.class)).accepts(hints);
	}

	@Test
	void registersTheProxiesOfClients() {
		assertThat(proxies().forInterfaces(AopProxyUtils.completeJdkProxyInterfaces(Prices.class))).accepts(hints);
	}

	@Test
	void registersTheMethodsOfServicesAndListeners() {
		assertThat(reflection().onMethodInvocation(Prices.class, "prices")).accepts(hints);
		assertThat(reflection().onMethodInvocation(Prices.class, "first")).accepts(hints);
		assertThat(reflection().onMethodInvocation(Listener.class, "onPayment")).accepts(hints);
	}

	@Test
	void registersTheExceptionsOfServices() throws Exception {
		assertThat(reflection().onConstructorInvocation(SoldOutException.class.getDeclaredConstructor(String.class)))
			.accepts(hints);
	}

	@Test
	void registersThePayloadsOfServices() {
		assertBound(Symbol.class, "name");
		assertBound(Quote.class, "symbol");
		assertBound(Discount.class, "percent");
	}

	@Test
	void registersThePayloadsOfListeners() {
		assertBound(Order.class, "payment");
		assertBound(Receipt.class, "number");
		assertThat(reflection().onMethodInvocation(StringValue.class, "parser")).accepts(hints);
		assertThat(reflection().onType(Tenant.class)).as("header").rejects(hints);
		assertThat(reflection().onType(NodeId.class)).as("sender").rejects(hints);
	}

	@Test
	void registersTheTypeArgumentsOfInheritedMethods() {
		assertBound(Entry.class, "key");
		assertBound(Note.class, "text");
	}

	@Test
	void registersTheSubclassesOfSealedTypesAtAnyDepth() {
		assertBound(Card.class, "number");
		assertBound(Split.class, "parts");
		assertBound(Coin.class, "cents");
	}

	@Test
	void registersTheFieldsOfTheMessagesOfAllProtoFiles() throws IOException {
		List<String> declared = new ArrayList<>();
		for (Path file : protoFiles()) {
			Pattern.compile("(?m)^\\s*message (\\w+)")
				.matcher(Files.readString(file))
				.results()
				.forEach((message) -> declared.add(message.group(1)));
		}
		assertThat(declared).contains("Frame", "OwnershipReport", "EntityRequest", "Redirect");
		assertThat(hints.reflection().typeHints())
			.filteredOn((hint) -> hint.getType().getName().matches("io\\.clusterboot\\..*\\.v\\d+\\..*")
					&& hint.getMemberCategories().contains(MemberCategory.ACCESS_DECLARED_FIELDS))
			.map((hint) -> hint.getType().getSimpleName())
			.containsExactlyInAnyOrderElementsOf(declared);
	}

	@Test
	void registersThePropertiesThatAreCheckedForMistakes() {
		assertBound(ClusterProperties.class, "seedNodes");
		assertBound(ClusterProperties.Quorum.class, "mode");
	}

	private static List<Path> protoFiles() throws IOException {
		List<Path> files = new ArrayList<>();
		for (Path root : Project.libraries()
			.stream()
			.map((module) -> module.resolve("src/main/proto"))
			.filter(Files::exists)
			.toList()) {
			try (Stream<Path> tree = Files.walk(root)) {
				tree.filter(Files::isRegularFile).forEach(files::add);
			}
		}
		return files;
	}

	private static void assertBound(Class<? extends Record> type, String component) {
		assertThat(reflection().onMethodInvocation(type, component)).accepts(hints);
		assertThat(reflection().onType(type)
			.withMemberCategories(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS, MemberCategory.ACCESS_DECLARED_FIELDS))
			.accepts(hints);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportClusterServices(Prices.class)
	@Import(Listener.class)
	static class Application {

	}

	interface Archive<T> {

		Map<String, T[]> all();

	}

	static class Inbox<T> {

		@ClusterListener("notes")
		void onAll(List<T> values) {
		}

	}

	record Entry(String key) {
	}

	record Note(String text) {
	}

	@ClusterExchange
	interface Prices extends Archive<Entry> {

		CompletableFuture<List<Quote>> prices(Set<Symbol> symbols) throws SoldOutException;

		Optional<Map<String, Discount>> discounts();

		default Quote first(Symbol symbol) throws SoldOutException {
			return prices(Set.of(symbol)).join().get(0);
		}

	}

	static class Listener extends Inbox<Note> {

		@ClusterListener("orders")
		Optional<Receipt> onOrder(Order order, @Header Tenant tenant, NodeId sender) {
			return Optional.empty();
		}

		@ClusterListener("payments")
		void onPayment(Payment payment) {
		}

		@ClusterListener("names")
		void onName(StringValue name) {
		}

	}

	record Symbol(String name) {
	}

	record Quote(Symbol symbol) {
	}

	record Discount(int percent) {
	}

	record Order(Payment payment) {
	}

	record Receipt(long number) {
	}

	record Tenant(String name) {
	}

	sealed interface Payment {

	}

	record Card(String number) implements Payment {
	}

	record Split(List<Payment> parts, Cash cash) implements Payment {
	}

	sealed interface Cash {

	}

	record Coin(int cents) implements Cash {
	}

	static class SoldOutException extends IOException {

		SoldOutException(String message) {
			super(message);
		}

	}

}
