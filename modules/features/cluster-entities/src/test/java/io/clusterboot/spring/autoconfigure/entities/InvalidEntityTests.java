package io.clusterboot.spring.autoconfigure.entities;

import java.util.Map;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.example.contract.entities.EntityApplications.Counter;
import com.example.contract.entities.EntityApplications.Counting;
import com.example.contract.entities.EntityApplications.Journal;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.messaging.MessageName;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.OnOneMember;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.RestController;

import static com.example.contract.entities.EntityApplications.local;
import static com.example.contract.entities.EntityApplications.member;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for what fails the start of an application with entities. */
class InvalidEntityTests {

	static Stream<Map.Entry<Class<?>, String>> beans() {
		return Stream.of(Map.entry(Listening.class, "@EventListener on run()"),
				Map.entry(ListeningAfterCommit.class, "@TransactionalEventListener on run()"),
				Map.entry(Asynchronous.class, "@Async on run()"),
				Map.entry(Receiving.class, "@ClusterListener on run()"),
				Map.entry(Consuming.class, "@MessageMapping on run()"),
				Map.entry(Repeating.class, "@Scheduled on run()"), Map.entry(Owned.class, "has @OnOneMember"),
				Map.entry(Serving.class, "has @RestController"), Map.entry(Shared.class, "not a plain prototype"),
				Map.entry(Starting.class, "implements Lifecycle"),
				Map.entry(Running.class, "implements ApplicationRunner"),
				Map.entry(Notified.class, "implements ApplicationListener"),
				Map.entry(Unrelated.class, "does not implement"), Map.entry(Exported.class, "has @ClusterExchange"),
				Map.entry(Exposing.class, "exposes the methods of EntityLifecycle"),
				Map.entry(Closing.class, "lifecycle method close()"), Map.entry(Streaming.class, "returns a stream"),
				Map.entry(Colliding.class, "Overloads.set(Date)"),
				Map.entry(Overriding.class, "overrides the default method"), Map.entry(Misnamed.class, "no valid name"),
				Map.entry(Twin.class, "has the type 'Counter'"), Map.entry(Needy.class, "cannot be created"),
				Map.entry(SingletonBean.class, "not a plain prototype"),
				Map.entry(HiddenBean.class, "no id and no mailbox"));
	}

	@ParameterizedTest
	@MethodSource("beans")
	void refusesABean(Map.Entry<Class<?>, String> bean) {
		assertRefused(local(Counting.class, bean.getKey()), bean.getValue());
	}

	@ParameterizedTest
	@ValueSource(strings = { "0s", "soon", "${missing}" })
	void refusesAnIdleTimeout(String value) {
		assertRefused(local(Counting.class).withPropertyValues("counter.idle=" + value),
				"has the idleTimeout '" + value);
	}

	@ParameterizedTest
	@ValueSource(classes = { Counting.class, Caller.class })
	void refusesAClusterWithoutMessaging(Class<?> bean) {
		assertRefused(member(bean).withPropertyValues("clusterboot.messaging.enabled=false"),
				"clusterboot.messaging.enabled is false");
	}

	@Test
	void refusesAnEntityOfAParentContext() {
		new ApplicationContextRunner().withUserConfiguration(Counting.class)
			.run((parent) -> assertRefused(local().withParent(parent.getSourceApplicationContext()), "parent context"));
	}

	@Test
	void refusesAnEntityOfAGrandparentContext() {
		new ApplicationContextRunner().withUserConfiguration(Counting.class)
			.run((root) -> childOf(root)
				.run((parent) -> assertRefused(local().withParent(parent.getSourceApplicationContext()),
						"cannot host it")));
	}

	@Test
	void refusesAnEntityOfAChildContext() {
		local(Counting.class).run((parent) -> {
			childOf(parent).run((child) -> assertThat(child).hasNotFailed());
			assertRefused(childOf(parent).withUserConfiguration(Twin.class), "cannot host it");
		});
	}

	@Test
	void refusesAnEntityOfASiblingContext() {
		new ApplicationContextRunner().run((root) -> local().withParent(root.getSourceApplicationContext())
			.run((sibling) -> assertRefused(childOf(root).withUserConfiguration(Counting.class), "cannot host it")));
	}

	private static ApplicationContextRunner childOf(AssertableApplicationContext parent) {
		return new ApplicationContextRunner().withParent(parent.getSourceApplicationContext());
	}

	private static void assertRefused(ApplicationContextRunner runner, String problem) {
		runner.run((context) -> {
			assertThat(context).getFailure().hasStackTraceContaining(problem);
			assertThat(new InvalidEntityFailureAnalyzer().analyze(context.getStartupFailure()).getDescription())
				.contains(problem);
		});
	}

	record Caller(ClusterEntities entities) {
	}

	interface Empty {

	}

	static class SingletonBean {

		@Bean
		Counting second(Journal journal) {
			return new Counting(journal);
		}

	}

	static class HiddenBean {

		@Bean
		Counter second(Journal journal) {
			return new Counting(journal);
		}

	}

	@ClusterEntity(Empty.class)
	abstract static class Listening implements Empty {

		@EventListener
		abstract void run();

	}

	@ClusterEntity(Empty.class)
	abstract static class ListeningAfterCommit implements Empty {

		@TransactionalEventListener
		abstract void run();

	}

	@ClusterEntity(Empty.class)
	abstract static class Asynchronous implements Empty {

		@Async
		abstract void run();

	}

	@ClusterEntity(Empty.class)
	abstract static class Receiving implements Empty {

		@ClusterListener("a")
		abstract void run();

	}

	@ClusterEntity(Empty.class)
	abstract static class Consuming implements Empty {

		@MessageMapping
		abstract void run();

	}

	@ClusterEntity(Empty.class)
	abstract static class Repeating implements Empty {

		@Scheduled(fixedRate = 1)
		@Scheduled(fixedRate = 2)
		abstract void run();

	}

	@OnOneMember("owned")
	@ClusterEntity(Empty.class)
	abstract static class Owned implements Empty {

	}

	@RestController
	@ClusterEntity(Empty.class)
	abstract static class Serving implements Empty {

	}

	@Scope("singleton")
	@ClusterEntity(Empty.class)
	abstract static class Shared implements Empty {

	}

	@ClusterEntity(Empty.class)
	abstract static class Starting implements Empty, SmartLifecycle {

	}

	@ClusterEntity(Empty.class)
	abstract static class Running implements Empty, ApplicationRunner {

	}

	@ClusterEntity(Empty.class)
	abstract static class Notified implements Empty, ApplicationListener<ApplicationEvent> {

	}

	@ClusterEntity(Counter.class)
	abstract static class Unrelated implements Empty {

	}

	@ClusterExchange
	interface Exchange {

	}

	@ClusterEntity(Exchange.class)
	abstract static class Exported implements Exchange {

	}

	interface Exposed extends EntityLifecycle {

	}

	@ClusterEntity(Exposed.class)
	abstract static class Exposing implements Exposed {

	}

	interface Door {

		void close();

	}

	@ClusterEntity(Door.class)
	abstract static class Closing implements Door {

		@Override
		@PreDestroy
		public abstract void close();

	}

	interface Feed {

		Flux<String> all();

	}

	@ClusterEntity(Feed.class)
	abstract static class Streaming implements Feed {

	}

	interface Overloads {

		void set(java.util.Date date);

		void set(java.sql.Date date);

	}

	@ClusterEntity(Overloads.class)
	abstract static class Colliding implements Overloads {

	}

	interface Defaults {

		default void run() {
		}

	}

	@ClusterEntity(Defaults.class)
	abstract static class Overriding implements Defaults {

		@Override
		public void run() {
		}

	}

	@MessageName("a/b")
	interface Slashed {

	}

	@ClusterEntity(Slashed.class)
	abstract static class Misnamed implements Slashed {

	}

	@MessageName("Counter")
	interface SameName {

	}

	@ClusterEntity(SameName.class)
	abstract static class Twin implements SameName {

	}

	@ClusterEntity(Empty.class)
	abstract static class Needy implements Empty {

		final DataSource missing;

		Needy(DataSource missing) {
			this.missing = missing;
		}

	}

}
