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
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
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
@ExtendWith(OutputCaptureExtension.class)
class KeepAliveContractTests {

	@RegisterExtension
	final Members members = new Members();

	@ParameterizedTest
	@ValueSource(classes = { Watcher.class, Reader.class })
	void aBeanThatListensKeepsItRunning(Class<?> bean, CapturedOutput output) {
		assertThat(keepsRunning(() -> start(bean))).isTrue();
		this.members.close();
		assertThat(output).contains("The cluster keeps the JVM alive").doesNotContain("spring.main.keep-alive");
	}

	@ParameterizedTest
	@ValueSource(classes = { WithProvider.class, WithOptional.class, WithLazyField.class, WithFactoryMethod.class })
	void aProgramThatOnlyInjectsABeanEnds(Class<?> bean) {
		assertThat(keepsRunning(() -> start(bean))).isFalse();
	}

	@Test
	void aSeedNodeKeepsRunning() {
		int port = TestSocketUtils.findAvailableTcpPort();
		assertThat(keepsRunning(
				() -> start(Unrelated.class, "clusterboot.port=" + port, "clusterboot.seed-nodes=127.0.0.1:" + port)))
			.isTrue();
	}

	@Test
	void aPublisherEndsAndItsLastLineNamesTheProperty(CapturedOutput output) {
		assertThat(keepsRunning(() -> start(Unrelated.class).publishEvent(new Measured()))).isFalse();
		this.members.close();
		assertThat(output.getAll().lines()).last().asString().contains("spring.main.keep-alive=true");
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
	void aPublisherKeepsRunningWithTheProperty(CapturedOutput output) {
		assertThat(
				keepsRunning(() -> start(Unrelated.class, "spring.main.keep-alive=true").publishEvent(new Measured())))
			.isTrue();
		this.members.close();
		assertThat(output).doesNotContain("spring.main.keep-alive");
	}

	@Test
	void aListenerKeepsRunningDespiteTheProperty() {
		assertThat(keepsRunning(() -> start(Reader.class, "spring.main.keep-alive=false"))).isTrue();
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
