package io.clusterboot.spring.autoconfigure.ownership;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ports.ClusterWebServerAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a context which is paused or stopped hands its work over and can start
 * again.
 */
class StoppedContextTests {

	private static final String OWNED = GuardedApplication.OWNED;

	private final ApplicationContextRunner runner = GuardedApplication.runner(Importer.class);

	@Test
	void aPausedOrStoppedContextStartsAgain() {
		this.runner.run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitMore(OWNED);
			journal.awaitEntries("importer");
			context.pause();
			assertThat(journal.count("importer stopped")).isOne();
			context.restart();
			journal.awaitMore(OWNED);
			await().until(context.getBean(Importer.class)::isRunning);
			context.stop();
			assertThat(journal.count("importer stopped")).isEqualTo(2);
			context.start();
			journal.awaitMore(OWNED);
			await().until(() -> journal.count("importer") == 3);
		});
	}

	@Test
	@Tag("slow")
	void anotherMemberTakesOverAndAStoppedContextLeavesWhenItCloses() {
		this.runner.run((first) -> {
			GuardedApplication.journal(first).awaitEntries(OWNED, "importer");
			Cluster cluster = first.getBean(Cluster.class);
			this.runner.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address()).run((second) -> {
				await().until(() -> up(cluster) == 2);
				first.pause();
				assertOnlyOneWorks(second, first);
				first.restart();
				second.stop();
				assertOnlyOneWorks(first, second);
				assertThat(up(cluster)).isEqualTo(2);
				second.close();
				assertThat(up(cluster)).isOne();
			});
		});
	}

	private static long up(Cluster cluster) {
		return cluster.state().members().stream().filter((member) -> member.status() == MemberStatus.UP).count();
	}

	private static void assertOnlyOneWorks(ApplicationContext owner, ApplicationContext other) {
		int runs = GuardedApplication.journal(other).count(OWNED);
		GuardedApplication.journal(owner).awaitMore(OWNED);
		await().until(owner.getBean(Importer.class)::isRunning);
		assertThat(GuardedApplication.journal(other).count(OWNED)).isEqualTo(runs);
		assertThat(other.getBean(Importer.class).isRunning()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(classes = { FailingListener.class, FailingLifecycle.class })
	@ExtendWith(OutputCaptureExtension.class)
	@Tag("slow")
	void aFailedStartLeavesTheClusterAndEndsAllWork(Class<?> failing, CapturedOutput output) {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		Journal journal = new Journal();
		new ApplicationContextRunner().withBean(Journal.class, () -> journal)
			.withUserConfiguration(Importer.class, GuardedApplication.class, failing)
			.withPropertyValues("clusterboot.port=0")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("The start fails"));
		assertThat(journal.count("importer stopped")).isEqualTo(journal.count("importer"));
		await().untilAsserted(
				() -> assertThat(Thread.getAllStackTraces().keySet()).filteredOn((thread) -> !before.contains(thread))
					.map(Thread::getName)
					.noneMatch((name) -> name.startsWith("cluster")));
		assertThat(output).contains("This node left the cluster");
	}

	@Test
	@Tag("slow")
	void aStoppedContextWithdrawsItsWebPortUntilItStartsAgain() {
		new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterWebServerAutoConfiguration.class, TomcatServletWebServerAutoConfiguration.class))
			.withPropertyValues("server.address=127.0.0.1", "server.port=0", "clusterboot.port=0")
			.run((context) -> {
				Cluster cluster = context.getBean(Cluster.class);
				await().until(() -> metadata(cluster).containsKey("http-port"));
				context.stop();
				await().untilAsserted(() -> assertThat(metadata(cluster)).containsEntry("http-port", ""));
				context.start();
				int port = Objects
					.requireNonNull(context
						.getSourceApplicationContext(AnnotationConfigServletWebServerApplicationContext.class)
						.getWebServer())
					.getPort();
				await().untilAsserted(
						() -> assertThat(metadata(cluster)).containsEntry("http-port", String.valueOf(port)));
			});
	}

	private static Map<String, String> metadata(Cluster cluster) {
		return cluster.state().selfMember().map(Member::metadata).orElse(Map.of());
	}

	@OnOneMember("importer")
	static class Importer extends JournalingLifecycle {

		Importer(Journal journal) {
			super(journal, "importer");
		}

	}

	record FailingListener(Journal journal) {

		@EventListener(ContextRefreshedEvent.class)
		void fail() {
			this.journal.awaitEntries("importer");
			throw new IllegalStateException("The start fails");
		}

	}

	static class FailingLifecycle extends JournalingLifecycle {

		private final Cluster cluster;

		FailingLifecycle(Journal journal, Cluster cluster) {
			super(journal, "failing");
			this.cluster = cluster;
		}

		@Override
		public void start() {
			await().until(() -> this.cluster.state().selfMember().isPresent());
			throw new IllegalStateException("The start fails");
		}

	}

}
