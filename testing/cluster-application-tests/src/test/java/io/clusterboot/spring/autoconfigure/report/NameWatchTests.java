package io.clusterboot.spring.autoconfigure.report;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offered;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.spring.report.NameConflictException;
import io.clusterboot.messaging.MessageName;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpoint;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.events.ClusterEventsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterTasksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the refusal and the report of names that two applications use for different
 * code.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("SameNameButDifferent") // classes travel by their simple names
class NameWatchTests {

	private static final Duration WAIT = Patience.or(Duration.ofSeconds(30));

	@Test
	void reportsEachKindOfNameUntilAnApplicationLeaves(CapturedOutput output) {
		application("shop", Shop.class, Shop.OpenCart.class, Shop.Importer.class).run((shop) -> {
			Cluster cluster = shop.getBean(Cluster.class);
			application("billing", Billing.class, Billing.OpenCart.class, Billing.Importer.class)
				.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address())
				.run((billing) -> {
					await().atMost(WAIT)
						.untilAsserted(() -> assertThat(conflicts(shop)).hasSize(5).isEqualTo(conflicts(billing)));
					assertThat(String.join("\n", conflicts(shop)).replace(getClass().getName() + "$", "")).contains(
							"'purge' is Billing.purge() in 'billing', and Shop.purge() in 'shop'",
							"'export' is Billing in", "'importer' is Billing$Importer in",
							"entity type 'Cart' is Billing$OpenCart in", "event 'Deleted' is Billing$Deleted in");
					assertThat(shop.getBean(ClusterEndpoint.class).cluster().problems()).as("what fails a script")
						.isEmpty();
				});
			await().atMost(WAIT).until(() -> conflicts(shop) == null);
		});
		assertThat(output.toString().lines()).filteredOn((line) -> line.contains("[membership.name-conflict]"))
			.hasSize(10);
	}

	@Test
	void failsTheStartOfTheLaterApplication(CapturedOutput output) {
		try (ConfigurableApplicationContext shop = boot("shop", Shop.class, Shop.OpenCart.class).run()) {
			awaitUp(shop);
			SpringApplicationBuilder billing = boot("billing", Billing.class, Billing.OpenCart.class);
			assertThatExceptionOfType(NameConflictException.class).isThrownBy(() -> billing.run(seed(shop)));
			assertThat(output).containsSubsequence("APPLICATION FAILED TO START", "singleton 'export' is",
					"singleton 'purge' is", "entity type 'Cart' is", "event 'Deleted' is", "Action:", "shared = true");
			try (ConfigurableApplicationContext sharing = boot("sharing", Sharing.class).run(seed(shop))) {
				awaitUp(sharing);
			}
			assertThat(shop.isActive()).isTrue();
		}
	}

	@Test
	void closesTheLaterApplicationIfItJoinsOnlyAfterItsStart(CapturedOutput output) throws IOException {
		int port;
		try (ServerSocket free = new ServerSocket(0)) {
			port = free.getLocalPort();
		}
		try (ConfigurableApplicationContext shop = boot("shop", Purge.class)
			.run("--clusterboot.seed-nodes=127.0.0.1:" + port);
				ConfigurableApplicationContext billing = boot("billing", Billing.class)
					.run("--clusterboot.port=" + port)) {
			await().atMost(WAIT).until(() -> !shop.isActive());
			assertThat(output).containsSubsequence("Closing the application", "singleton 'purge' is");
			assertThat(billing.isActive()).isTrue();
		}
	}

	@Test
	void refusesANameThatARunningApplicationAdds() {
		try (ConfigurableApplicationContext billing = boot("billing", LatePurge.class, LateTasks.class).run();
				ConfigurableApplicationContext shop = boot("shop", Shop.class).run(seed(billing))) {
			awaitUp(shop);
			Offers offers = NodeServices.of(billing.getBean(Cluster.class)).offers();
			NodeId other = shop.getBean(Cluster.class).self();
			await().atMost(WAIT)
				.until(() -> offers.offered(other, Offer.Kind.JOB, "export") == Offered.YES
						&& billing.getBean(Cluster.class)
							.state()
							.member(other)
							.orElseThrow()
							.status() == MemberStatus.UP);
			LateTasks tasks = billing.getBean(LateTasks.class);
			assertThatExceptionOfType(NameConflictException.class)
				.isThrownBy(() -> tasks.schedule(ClusterTasks.onOneMember("export")))
				.withMessageContainingAll("singleton 'export' is", "shared()");
			assertThatException().isThrownBy(() -> billing.getBean(LatePurge.class))
				.withRootCauseInstanceOf(NameConflictException.class);
			tasks.schedule(ClusterTasks.onOneMember("export").shared());
			tasks.schedule(ClusterTasks.onOneMember("other"));
			assertThat(shop.isActive()).isTrue();
		}
	}

	private static SpringApplicationBuilder boot(String name, Class<?>... beans) {
		return new SpringApplicationBuilder(Features.class, SharedJar.class).sources(beans)
			.web(WebApplicationType.NONE)
			.initializers(PatientDefaults::applyTo)
			.properties("spring.application.name=" + name, "clusterboot.name=shop");
	}

	private static String seed(ApplicationContext member) {
		return "--clusterboot.seed-nodes=" + member.getBean(Cluster.class).self().address();
	}

	private static void awaitUp(ApplicationContext member) {
		Cluster cluster = member.getBean(Cluster.class);
		await().atMost(WAIT).until(() -> cluster.state().selfMember().map(Member::upNumber).orElse(0) > 0);
	}

	private static List<String> conflicts(ApplicationContext context) {
		return context.getBean(ClusterEndpoint.class).cluster().nameConflicts();
	}

	private static ApplicationContextRunner application(String name, Class<?>... beans) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ReplicaReportAutoConfiguration.class,
					ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
					ClusterOwnershipAutoConfiguration.class, ClusterTasksAutoConfiguration.class,
					ClusterEntitiesAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
					ClusterEventsAutoConfiguration.class, ClusterCacheAutoConfiguration.class,
					ClusterEndpointAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("spring.application.name=" + name, "clusterboot.name=shop",
					"clusterboot.host=127.0.0.1", "clusterboot.port=0",
					"management.endpoints.web.exposure.include=cluster")
			.withUserConfiguration(SharedJar.class)
			.withUserConfiguration(beans);
	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ReplicaReportAutoConfiguration.class,
			ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
			ClusterOwnershipAutoConfiguration.class, ClusterTasksAutoConfiguration.class,
			ClusterEntitiesAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
			ClusterEventsAutoConfiguration.class, ClusterCacheAutoConfiguration.class })
	static class Features {

	}

	static class Sharing {

		@Scheduled(cron = "@yearly")
		@OnOneMember(value = "purge", shared = true)
		void purge() {
		}

	}

	static class Purge {

		@Scheduled(cron = "@yearly")
		@OnOneMember("purge")
		void purge() {
		}

	}

	@Lazy
	static class LatePurge extends Purge {

	}

	static class LateTasks implements SchedulingConfigurer {

		private ScheduledTaskRegistrar registrar;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			this.registrar = registrar;
		}

		void schedule(ClusterTasks task) {
			task.schedule(this.registrar, new CronTask(Thread::onSpinWait, "@yearly"));
		}

	}

	@ClusterWide
	record Common() {
	}

	@EnableScheduling
	static class SharedJar {

		@Scheduled(cron = "@yearly")
		@OnOneMember("shared")
		void run() {
		}

	}

	static class Idle implements Lifecycle {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	static class Shop implements SchedulingConfigurer {

		@Scheduled(cron = "@yearly")
		@OnOneMember("purge")
		void purge() {
		}

		@EventListener({ Deleted.class, Copied.class, Common.class })
		void onEvent() {
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ClusterTasks.onOneMember("export").schedule(registrar, new CronTask(this::purge, "@yearly"));
		}

		@ClusterWide
		record Deleted() {
		}

		@ClusterWide
		record Copied() {
		}

		interface Cart {

			int size();

		}

		@ClusterEntity(Cart.class)
		static class OpenCart implements Cart {

			@Override
			public int size() {
				return 0;
			}

		}

		@OnOneMember("importer")
		static class Importer extends Idle {

		}

	}

	static class Billing implements SchedulingConfigurer {

		@Scheduled(cron = "@yearly")
		@OnOneMember("purge")
		void purge() {
		}

		@EventListener({ Deleted.class, Copied.class, Common.class })
		void onEvent() {
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ClusterTasks.onOneMember("export").schedule(registrar, new CronTask(this::purge, "@yearly"));
		}

		@ClusterWide
		record Deleted() {
		}

		@ClusterWide
		@MessageName("Copied")
		record Copied() {
		}

		interface Cart {

			int size();

		}

		@ClusterEntity(Cart.class)
		static class OpenCart implements Cart {

			@Override
			public int size() {
				return 0;
			}

		}

		@OnOneMember("importer")
		static class Importer extends Idle {

		}

	}

}
