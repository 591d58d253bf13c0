package com.example.contract.start;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which programs without a web server keep running when main has returned. */
@Tag("slow")
@Tag("patient")
class KeepAliveContractTests {

	private static final String BATCH = "spring.main.keep-alive=false";

	@RegisterExtension
	final Members members = new Members();

	@ParameterizedTest
	@ValueSource(classes = { Watcher.class, Reader.class, WithProvider.class, WithOptional.class, WithLazyField.class,
			WithFactoryMethod.class })
	void aBeanThatListensOrInjectsKeepsItRunning(Class<?> bean) {
		assertThat(keepsRunning(() -> start(bean))).isTrue();
	}

	@Test
	void aSeedNodeKeepsRunning() {
		int port = TestSocketUtils.findAvailableTcpPort();
		assertThat(keepsRunning(
				() -> start(Unrelated.class, "clusterboot.port=" + port, "clusterboot.seed-nodes=127.0.0.1:" + port)))
			.isTrue();
	}

	@Test
	void aPublisherKeepsRunning() {
		assertThat(keepsRunning(() -> start(Unrelated.class).publishEvent(new Measured()))).isTrue();
	}

	@Test
	void aSubscriberKeepsRunning() {
		assertThat(keepsRunning(this::subscribe)).isTrue();
	}

	@Test
	void aProgramThatHasClosedItsSubscriptionEnds() {
		assertThat(keepsRunning(() -> subscribe().close())).isFalse();
	}

	@Test
	void aProgramThatOnlyFetchesABeanEnds() {
		assertThat(keepsRunning(() -> start(Unrelated.class).getBean(ClusterLocks.class))).isFalse();
	}

	@Test
	void aBatchProgramThatPublishesEndsWithTheProperty() {
		assertThat(keepsRunning(() -> start(WithProvider.class, BATCH).publishEvent(new Measured()))).isFalse();
	}

	@Test
	void aListenerKeepsRunningDespiteTheProperty() {
		assertThat(keepsRunning(() -> start(Reader.class, BATCH))).isTrue();
	}

	private Cluster.Subscription subscribe() {
		return start(Unrelated.class).getBean(Cluster.class).subscribe((event) -> {
		});
	}

	private ApplicationContext start(Class<?> bean, String... properties) {
		return this.members.startWithoutWaiting((context) -> context.register(bean), properties);
	}

	/** Waits until each thread that would keep the JVM alive has ended or sleeps. */
	private static boolean keepsRunning(Runnable main) {
		ThreadGroup program = new ThreadGroup("program");
		FutureTask<Void> result = new FutureTask<>(main, null);
		new Thread(program, result).start();
		assertThat(result).succeedsWithin(Patience.LIMIT);
		Members
			.await(() -> userThreadsOf(program).allMatch((thread) -> thread.getState() == Thread.State.TIMED_WAITING));
		return userThreadsOf(program).findAny().isPresent();
	}

	private static Stream<Thread> userThreadsOf(ThreadGroup program) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !thread.isDaemon() && program.equals(thread.getThreadGroup()));
	}

	@ClusterWide
	record Measured() {
	}

	record Unrelated(ObjectProvider<AutoCloseable> resources, ObjectProvider<Environment> environment) {
	}

	record WithProvider(ObjectProvider<ClusterLocks> locks) {
	}

	record WithOptional(Optional<Cluster> cluster) {
	}

	static class WithLazyField {

		@Lazy
		@Autowired
		ClusterTemplate template;

	}

	static class WithFactoryMethod {

		@Bean
		Runnable probe(ObjectProvider<Cluster> cluster) {
			return () -> cluster.ifAvailable(Cluster::state);
		}

	}

	static class Watcher {

		@EventListener
		void on(MemberUpEvent event) {
		}

	}

	static class Reader {

		@EventListener
		void on(Measured event) {
		}

	}

}
