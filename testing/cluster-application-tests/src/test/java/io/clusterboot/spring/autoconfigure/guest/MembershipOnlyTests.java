package io.clusterboot.spring.autoconfigure.guest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterRouterFactory;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.ClusterTopics;
import io.grpc.NameResolverRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Lists all that an application may get if it uses only membership, each with its reason.
 * To add to a list, first try {@code @ConditionalOnUse} or {@code @Lazy}.
 */
class MembershipOnlyTests {

	/** Libraries that an application with the starter and Actuator lacks. */
	private static final String[] ABSENT = { "io.github.bucket4j", "io.grpc.stub", "net.javacrumbs", "org.hibernate",
			"org.springframework.boot.grpc", "org.springframework.cloud", "org.springframework.grpc",
			"org.springframework.integration", "org.springframework.jdbc", "org.springframework.web", "reactor" };

	private final ApplicationContextRunner plain = new ApplicationContextRunner()
		.withClassLoader(new FilteredClassLoader(ABSENT))
		.withUserConfiguration(Application.class)
		.withConfiguration(
				AutoConfigurations.of(SslAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class,
						ConfigurationPropertiesAutoConfiguration.class, TaskSchedulingAutoConfiguration.class));

	private final ApplicationContextRunner member = this.plain
		.withConfiguration(AutoConfigurations.of(autoConfigurations()))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	@Test
	void beans() {
		List<String> allowed = new ArrayList<>();
		// Membership, and its place in the start and the shutdown
		allowed.addAll(List.of("cluster", "clusterHolder", "clusterSettings", "clusterResolvedSettings",
				"clusterPropertyConverter", "clusterContactPointsCustomizer", "clusterTransport",
				"clusterEventListenerFactory", "clusterShutdownSequence", "clusterShutdownDelay",
				"clusterTransportLifecycle", "clusterSavingLifecycle", "clusterMembershipLifecycle"));
		// The application may publish the port of a server at any time
		allowed.add("clusterReadinessPublisher");
		// Other members ask for the load, the history, the problems and the caches
		allowed.addAll(List.of("clusterMessenger", "clusterCodecs", "clusterJsonCodec", "clusterMessageThreads",
				"clusterMessagingServices", "clusterMessageDrainLifecycle", "clusterUndeliveredMessageEventPublisher",
				"clusterCacheCoverageCheck"));
		// Any member may lead those with locks, and keeps the records of their
		// jobs. Topics start on their first use
		allowed.addAll(List.of("clusterOwnershipServices", "clusterOwnership", "clusterLocks", "clusterJobs",
				"clusterOwnershipWorkLifecycle", "clusterWorkAtShutdown", "clusterApplicationStartListener",
				"clusterTopicsHolder", "clusterTopics", "clusterTopicReadiness", "clusterSuspensionStore"));
		// Only an instance shows whether its class has an annotation
		allowed.addAll(List.of("clusterSingletonBeanPostProcessor", "clusterSingletons", "clusterSingletonLifecycle",
				"clusterListenerAnnotationBeanPostProcessor", "clusterServiceExporter", "clusterEntityGuard",
				"clusterEntityNode", "clusterEntityLifecycle", "clusterWideEvents"));
		// Only with Actuator
		allowed.addAll(List.of("clusterHealthIndicator", "clusterSecretSanitizingFunction"));
		// These find what the application has forgotten or misspelt
		allowed.addAll(List.of("clusterPropertiesCheck", "clusterReplicaReporter", "clusterReplicaWatch",
				"clusterNameWatch", "clusterCacheReplicaCheck", "clusterHibernateReplicaCheck"));
		List<String> lazy = List.of("clusterTemplate", "clusterRouterFactory", "clusterClientFactory",
				"clusterEntities", "clusterNameResolverProvider");
		Map<String, Class<?>> plain = typesOf(this.plain);
		this.member.run((context) -> {
			// The name of a configuration class or of properties has the package
			List<String> added = Stream.of(context.getBeanDefinitionNames())
				.filter((name) -> !plain.containsKey(name) && !name.contains("."))
				.toList();
			assertThat(added).filteredOn(context.getBeanFactory()::containsSingleton).isSubsetOf(allowed);
			assertThat(added).filteredOn((name) -> !allowed.contains(name)).isSubsetOf(lazy);
			assertThat(added).contains("cluster").allSatisfy((name) -> assertThat(context).getBean(name).isNotNull());
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void configurationsAndProperties() {
		assertThat(typesOf(this.member).keySet()).filteredOn((name) -> name.contains("io.clusterboot."))
			.map((name) -> name.replaceAll(".*[.]|Cluster|(Auto)?Configuration", ""))
			.isSubsetOf("", "Settings", "Transport", "ContactPoint", "Diagnostics", "Shutdown", "Messaging",
					"Messaging$Json", "Ownership", "Locks", "Topics", "Events", "Entities", "Entities$Metrics", "Cache",
					"NameResolver", "HealthContributor", "SecretSanitizing", "ReplicaReport", "SuspensionStore",
					// Public types, whose binding also checks the values
					"Properties", "ReadinessProperties", "WatchdogProperties", "ShutdownProperties",
					"TimeoutProperties", "ContactPointProperties", "KubernetesProperties", "MessagingProperties",
					"RouterProperties", "EntityProperties", "CacheProperties", "ReplicaReportProperties");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void replacedBeans() {
		Map<String, Class<?>> types = typesOf(this.member);
		// Nothing else keeps a replica that cannot reach the others from becoming ready
		assertThat(typesOf(this.plain).entrySet())
			.filteredOn((bean) -> !bean.getValue().equals(types.get(bean.getKey())))
			.map(Map.Entry::getKey)
			.isSubsetOf("applicationAvailability",
					// The application may fetch it to hand it a job
					TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void postProcessors() {
		this.member.run((context) -> {
			// They read annotations, and return each bean as it is
			assertThat(((AbstractBeanFactory) context.getBeanFactory()).getBeanPostProcessors())
				.filteredOn(MembershipOnlyTests::isOfLibrary)
				.map((processor) -> processor.getClass().getSimpleName())
				.isSubsetOf("SingletonBeanPostProcessor", "GuardedSchedulingPostProcessor",
						"ClusterListenerAnnotationBeanPostProcessor", "EntityGuard");
			assertThat(context.getBeansOfType(BeanFactoryPostProcessor.class).values())
				.filteredOn(MembershipOnlyTests::isOfLibrary)
				.map((processor) -> processor.getClass().getSimpleName())
				.isSubsetOf("SingletonBeanPostProcessor", "EntityGuard", "ClusterPropertiesCheck");
		});
	}

	/**
	 * A thread inherits the group of its creator. That leaves out the threads of earlier
	 * tests, such as the one that Netty starts when their event loops end.
	 */
	@Test
	void threads() {
		ThreadGroup application = new ThreadGroup("application");
		FutureTask<Void> result = new FutureTask<>(() -> assertThreadsOf(application), null);
		new Thread(application, result, "main").start();
		assertThat(result).succeedsWithin(Patience.LIMIT);
	}

	private void assertThreadsOf(ThreadGroup application) {
		this.member.run((context) -> {
			awaitLeader(context);
			// Nodes in one JVM share some threads, which may therefore exist already
			assertThat(Thread.getAllStackTraces().keySet())
				.filteredOn((thread) -> application.parentOf(thread.getThreadGroup()))
				.map((thread) -> thread.getName().replaceAll("[-0-9]+$", ""))
				.contains("cluster")
				.isSubsetOf("cluster", "cluster-net", "cluster-events", "cluster-listeners", "cluster-timer",
						"cluster-watchdog", "cluster-keep-alive",
						// The leases of the other members, if this one leads
						"cluster-ownership",
						// Those of the application and of the JDK
						"main", "scheduling");
		});
	}

	@Test
	@Tag("slow")
	@ExtendWith(OutputCaptureExtension.class)
	void theReportForASecondReplicaKeepsNoThread(CapturedOutput output) {
		this.member.run((first) -> this.member
			.withPropertyValues("clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address())
			.run((second) -> {
				await().atMost(Patience.LIMIT).until(() -> output.getAll().contains("Local to each member"));
				await().atMost(Patience.LIMIT)
					.until(() -> Thread.getAllStackTraces()
						.keySet()
						.stream()
						.noneMatch((thread) -> thread.getName().equals("cluster-replica-report")));
			}));
	}

	/** Released members send to these names, so none may be missing. */
	@Test
	@Tag("slow")
	@Tag("patient")
	void messageHandlers() {
		this.member.run((context) -> {
			awaitLeader(context);
			Object handlers = ReflectionTestUtils.getField(context.getBean(Messenger.class), "handlers");
			assertThat(((Map<?, ?>) ReflectionTestUtils.getField(handlers, "byName")).keySet()).map(String::valueOf)
				.containsExactlyInAnyOrder(
						// Operators ask any member, which then asks the others
						"clusterboot.problems", "clusterboot.history", "clusterboot.find.cache", "clusterboot.standby",
						"clusterboot.drain", "clusterboot.down",
						// Routers of other members ask which handlers it has
						"clusterboot.offers",
						// Any member may become the leader
						"clusterboot.ownership", "clusterboot.delay",
						// Each member keeps the records of jobs, so that they outlast
						// their owner
						"clusterboot.jobs", "clusterboot.jobs.list", "clusterboot.jobs.command",
						"clusterboot.jobs.checkpoint", "clusterboot.suspensions");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void changesToTheJvm() {
		this.member.run((context) -> {
			awaitLeader(context);
			assertThat(resolver()).isNull();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theResolverIsRegisteredForItsFirstUserAndForEachApplicationWithStubs() {
		this.member
			.run((context) -> assertThat(context.getBean(ClusterNameResolverProvider.class)).isSameAs(resolver()));
		this.member
			.withClassLoader(new FilteredClassLoader(
					Stream.of(ABSENT).filter((name) -> !name.equals("io.grpc.stub")).toArray(String[]::new)))
			.withInitializer(MembershipOnlyTests::makeAllBeansLazy)
			.run((context) -> assertThat(resolver()).isNotNull());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void withLazyInitializationItStillLeadsAndItsBeansWorkOnAnyThread() {
		this.member.withInitializer(MembershipOnlyTests::makeAllBeansLazy).run((context) -> {
			awaitLeader(context);
			assertThat(context.getBeanFactory().getSingletonNames()).contains("clusterOwnershipServices",
					"clusterMessagingServices", "clusterJobs", "clusterCacheCoverageCheck");
			assertThat(CompletableFuture.runAsync(() -> {

				Stream.of(ClusterTemplate.class, ClusterRouterFactory.class, ClusterEntities.class, ClusterTopics.class)
					.forEach(context::getBean);
			})).succeedsWithin(Patience.LIMIT);
			context.getBean(ClusterLocks.class).acquire("report", Patience.LIMIT).close();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "clusterboot.bucket4j.enabled=true", "clusterboot.websocket.close-on-logout=true",
			"clusterboot.cache.names[0]=prices", "clusterboot.contact-points.label-selector=" })
	@Tag("slow")
	@Tag("patient")
	void aPropertyOfAFeatureThatCannotWorkStillFailsTheStart(String property) {
		this.member.withPropertyValues(property)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(property.replaceAll("[=\\[].*", "")));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void cachesWorkIfTheirNamesAreSetAfterTheConditions() {
		this.member.withBean(ConcurrentMapCacheManager.class)
			.withUserConfiguration(Caching.class)
			.withInitializer((context) -> context.addBeanFactoryPostProcessor(
					(beans) -> TestPropertyValues.of("clusterboot.cache.names=prices").applyTo(context)))
			.run((context) -> assertThat(context.getBean(CacheManager.class)).matches(AopUtils::isAopProxy));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aheadOfTimeProcessingKeepsTheBeansOfEachProperty() {
		this.member.withSystemProperties(AbstractAotProcessor.AOT_PROCESSING + "=true")
			.run((context) -> assertThat(context.getBeanDefinitionNames()).contains("clusterCacheManagerPostProcessor",
					"clusterHibernatePostProcessor", "clusterWebSocketBridge", "clusterBucket4jCheck",
					"clusterDefaultQuorumMode", "clusterWideAotProcessor"));
	}

	private static Class<?>[] autoConfigurations() {
		return ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("io.clusterboot."))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.toArray(Class<?>[]::new);
	}

	private static Map<String, Class<?>> typesOf(ApplicationContextRunner runner) {
		Map<String, Class<?>> types = new HashMap<>();
		runner.run((context) -> Stream.of(context.getBeanDefinitionNames())
			.filter((name) -> !name.contains(MembershipOnlyTests.class.getName()))
			.forEach((name) -> types.put(name, context.getType(name))));
		return types;
	}

	private static boolean isOfLibrary(Object bean) {
		return bean.getClass().getName().startsWith("io.clusterboot.");
	}

	private static void awaitLeader(ApplicationContext context) {
		await().pollInSameThread()
			.atMost(Patience.LIMIT)
			.until(() -> context.getBean(Cluster.class).state().leader() != null);
	}

	private static void makeAllBeansLazy(ConfigurableApplicationContext context) {
		context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
	}

	private static Object resolver() {
		return NameResolverRegistry.getDefaultRegistry().getProviderForScheme(ClusterNameResolverProvider.SCHEME);
	}

	@EnableScheduling
	static class Application {

		@Bean
		Runnable cleanUp() {
			return new CleanUp();
		}

	}

	@EnableCaching
	static class Caching {

	}

	static class CleanUp implements Runnable {

		@Override
		@Scheduled(fixedDelay = 60_000)
		public void run() {
		}

	}

}
