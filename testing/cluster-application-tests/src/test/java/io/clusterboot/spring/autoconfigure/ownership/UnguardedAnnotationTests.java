package io.clusterboot.spring.autoconfigure.ownership;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.ownership.UnguardedAnnotationException;
import io.clusterboot.ownership.OwnershipGrantedEvent;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.OnEachMember;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.LifecycleProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.OverridingClassLoader;
import org.springframework.integration.annotation.Filter;
import org.springframework.integration.annotation.InboundChannelAdapter;
import org.springframework.integration.annotation.Publisher;
import org.springframework.integration.config.ConsumerEndpointFactoryBean;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.IntegrationFlowAdapter;
import org.springframework.integration.dsl.IntegrationFlowDefinition;
import org.springframework.integration.dsl.Pollers;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.integration.endpoint.MethodInvokingMessageSource;
import org.springframework.integration.transformer.MessageTransformingHandler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests where {@link OnOneMember} fails the start, where it warns, and what it leaves
 * alone.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnguardedAnnotationTests {

	static Stream<Arguments> refusals() {
		return Stream.of(Arguments.of(Listener.class, "cannot guard @EventListener"),
				Arguments.of(ListenerInAnnotatedClass.class, "cannot guard @EventListener"),
				Arguments.of(WithListeners.class, "cannot guard configureTasks() and refreshed() and run(), which"),
				Arguments.of(AfterConstruction.class, "cannot guard @PostConstruct"),
				Arguments.of(BeforeDestruction.class, "cannot guard @PreDestroy"),
				Arguments.of(Initializing.class, "cannot guard InitializingBean"),
				Arguments.of(InitMethod.class, "cannot guard the init or destroy method"),
				Arguments.of(MessageListener.class, "cannot guard @ClusterListener"),
				Arguments.of(Runner.class, "cannot guard ApplicationRunner"),
				Arguments.of(ScheduledStart.class, "Put the annotation on the class"),
				Arguments.of(Closing.class, "cannot guard the init or destroy method"),
				Arguments.of(InferredDestroyMethod.class, "cannot guard the init or destroy method"),
				Arguments.of(Filtering.class, "cannot guard @Filter"),
				Arguments.of(ReturnsFuture.class, "cannot tell when the work has ended"),
				Arguments.of(Flow.class, "cannot guard the endpoints"),
				Arguments.of(Adapter.class, "cannot guard @InboundChannelAdapter"),
				Arguments.of(TwoRoles.class, "or give each annotation a name"),
				Arguments.of(PolledSource.class, "'source' cannot keep 'flow."),
				Arguments.of(ProducerInFlow.class, "'producer' cannot keep 'flow' of Spring Integration"),
				Arguments.of(ConsumedHandler.class, "'handler' cannot keep 'consumer' of Spring Integration"),
				Arguments.of(StartAsInitMethod.class, "calling start() on each member as its init method"),
				Arguments.of(StartAsListener.class, "calling start() on each member as @EventListener"),
				Arguments.of(Starter.class, "because another bean has started it"),
				Arguments.of(AlwaysRunning.class, "because it has started itself"),
				Arguments.of(OwnProcessor.class, "cannot keep the bean 'ownProcessor' from scheduling"),
				Arguments.of(OwnLifecycleProcessor.class, "from starting the bean on each member"),
				Arguments.of(AnnotatedFirst.class, "is also another bean"),
				Arguments.of(AnnotatedSecond.class, "is also another bean"),
				Arguments.of(TooEarly.class, "Spring has not scheduled the bean"));
	}

	@ParameterizedTest
	@MethodSource("refusals")
	@Tag("slow")
	void refusesWhatItCannotGuard(Class<?> beans, String problem) {
		GuardedApplication.runner(beans).run((context) -> {
			assertThat(context).hasFailed();
			assertThat(context.getStartupFailure())
				.hasStackTraceContaining(UnguardedAnnotationException.class.getName() + ": @OnOneMember on ")
				.hasStackTraceContaining(problem);
		});
	}

	@Test
	@Tag("slow")
	void explainsThatMessagingIsOff(CapturedOutput output) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Journal.class, GuardedApplication.class)
			.web(WebApplicationType.NONE)
			.properties("clusterboot.port=0", "clusterboot.messaging.enabled=false");
		assertThatException().isThrownBy(application::run);
		assertThat(output).containsSubsequence("APPLICATION FAILED TO START", "Description:",
				"would run on each member, because clusterboot.messaging.enabled is false", "Action:",
				"Remove this property");
	}

	@Test
	void acceptsJobsThatOnlyResembleCallbacks() {
		GuardedApplication.runner()
			.withBean("lookalike", Lookalike.class, Lookalike::new, (bean) -> bean.setDestroyMethodName(""))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void acceptsListenersThatAreMeantForEachMemberOrOnlyCalledOnTheOwner() {
		GuardedApplication.runner(WithMarkedListeners.class)
			.run((context) -> GuardedApplication.journal(context).awaitEntries("constructed", "refreshed", "granted"));
	}

	@Test
	void warnsIfSchedulingIsNotEnabled(CapturedOutput output) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class))
			.withPropertyValues("clusterboot.port=0")
			.withUserConfiguration(Nightly.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("The jobs of " + Nightly.class.getName() + " do not run on this member",
				"scheduling is not enabled");
	}

	/** This is how a test replaces a bean with a mock. */
	@Test
	void warnsAboutAJobThatIsRegisteredAsAnObject(CapturedOutput output) {
		GuardedApplication.runner()
			.withInitializer((context) -> context.getBeanFactory().registerSingleton("nightly", new Nightly()))
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("The jobs of " + Nightly.class.getName() + " do not run on this member",
				"registered as an object");
	}

	@Test
	void acceptsARegisteredObjectWhoseMethodsNeedAMissingClass() throws ReflectiveOperationException {
		ClassLoader loader = new OverridingClassLoader(getClass().getClassLoader()) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.equals(WithOptionalLibrary.class.getName());
			}

			@Override
			public Class<?> loadClass(String name) throws ClassNotFoundException {
				if (name.equals(Mono.class.getName())) {
					throw new ClassNotFoundException(name);
				}
				return super.loadClass(name);
			}

		};
		Object object = loader.loadClass(WithOptionalLibrary.class.getName()).getConstructor().newInstance();
		GuardedApplication.runner()
			.withInitializer((context) -> context.getBeanFactory().registerSingleton("object", object))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	public static class WithOptionalLibrary {

		Mono<Void> optional() {
			return Mono.empty();
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@Scheduled(cron = "0 0 2 * * *")
	@OnOneMember("nightly-job")
	@interface NightlyJob {

	}

	static class Nightly {

		@NightlyJob
		void work() {
		}

	}

	static class Listener {

		@NightlyJob
		@EventListener(ContextRefreshedEvent.class)
		void work() {
		}

	}

	@OnOneMember("listener-in-annotated-class")
	static class ListenerInAnnotatedClass {

		@Scheduled(cron = "0 0 2 * * *")
		@EventListener(ContextRefreshedEvent.class)
		void work() {
		}

	}

	static class MessageListener {

		@OnOneMember("message-listener")
		@ClusterListener("orders")
		void work(String order) {
		}

	}

	static class AfterConstruction {

		@NightlyJob
		@PostConstruct
		void work() {
		}

	}

	static class BeforeDestruction {

		@NightlyJob
		@PreDestroy
		void work() {
		}

	}

	static class Initializing implements InitializingBean {

		@Override
		@NightlyJob
		public void afterPropertiesSet() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InitMethod {

		@Bean(initMethod = "work")
		Nightly nightly() {
			return new Nightly();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class AnnotatedFirst {

		@Bean
		@OnOneMember("job")
		GuardedJobTests.Plain job(Journal journal) {
			return new GuardedJobTests.Plain(journal, "job");
		}

		@Bean
		Object sameJob(GuardedJobTests.Plain job) {
			return job;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class AnnotatedSecond {

		@Bean
		GuardedJobTests.Plain job(Journal journal) {
			return new GuardedJobTests.Plain(journal, "job");
		}

		@Bean
		@OnOneMember("same-job")
		GuardedJobTests.Plain sameJob(@Qualifier("job") GuardedJobTests.Plain job) {
			return job;
		}

	}

	static class Runner implements ApplicationRunner {

		@Override
		@OnOneMember("runner")
		public void run(ApplicationArguments arguments) {
		}

	}

	static class ReturnsFuture {

		@NightlyJob
		Future<String> work() {
			return new CompletableFuture<>();
		}

	}

	@OnOneMember("flow")
	static class Flow extends IntegrationFlowAdapter {

		@Override
		protected IntegrationFlowDefinition<?> buildFlow() {
			return fromSupplier(() -> "order").channel("orders");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Adapter {

		@Bean
		@OnOneMember("source")
		@InboundChannelAdapter("orders")
		SmartLifecycle source(Journal journal) {
			return new JournalingLifecycle(journal, "source");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnProcessor {

		@Bean
		static ScheduledAnnotationBeanPostProcessor ownProcessor() {
			return new ScheduledAnnotationBeanPostProcessor();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnLifecycleProcessor {

		@Bean
		LifecycleProcessor lifecycleProcessor(ApplicationContext context) {
			return new DefaultLifecycleProcessor() {

				@Override
				protected Map<String, Lifecycle> getLifecycleBeans() {
					return context.getBeansOfType(Lifecycle.class);
				}

			};
		}

		@Bean
		@OnOneMember("importer")
		SmartLifecycle importer(Journal journal) {
			return new JournalingLifecycle(journal, "importer");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Nightly.class)
	static class TooEarly {

		@Bean
		static BeanNameAutoProxyCreator orderedPostProcessor(Nightly nightly) {
			return new BeanNameAutoProxyCreator();
		}

	}

	@OnOneMember("with-listeners")
	static class WithListeners implements ApplicationRunner, SchedulingConfigurer {

		@Scheduled(cron = "0 0 2 * * *")
		void work() {
		}

		@EventListener(ContextRefreshedEvent.class)
		void refreshed() {
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
		}

		@Override
		public void run(ApplicationArguments arguments) {
		}

	}

	@OnOneMember("with-marked-listeners")
	record WithMarkedListeners(Journal journal) implements ApplicationListener<ContextRefreshedEvent> {

		@Scheduled(cron = "0 0 2 * * *")
		void work() {
		}

		@PostConstruct
		void constructed() {
			this.journal.add("constructed");
		}

		@Override
		@OnEachMember
		public void onApplicationEvent(ContextRefreshedEvent event) {
			this.journal.add("refreshed");
		}

		@EventListener
		void onGranted(OwnershipGrantedEvent event) {
			this.journal.add("granted");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class TwoRoles {

		@Bean
		@OnOneMember(value = "importer", role = "east")
		SmartLifecycle east(Journal journal) {
			return new JournalingLifecycle(journal, "east");
		}

		@Bean
		@OnOneMember(value = "importer", role = "west")
		SmartLifecycle west(Journal journal) {
			return new JournalingLifecycle(journal, "west");
		}

	}

	static class ScheduledStart extends JournalingLifecycle {

		ScheduledStart(Journal journal) {
			super(journal, "scheduled");
		}

		@Override
		@NightlyJob
		public void start() {
			super.start();
		}

	}

	static class Closing implements AutoCloseable {

		@Override
		@NightlyJob
		public void close() {
		}

	}

	static class ShuttingDown {

		@NightlyJob
		public void shutdown() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InferredDestroyMethod {

		@Bean
		ShuttingDown shuttingDown() {
			return new ShuttingDown();
		}

	}

	static class Filtering {

		@NightlyJob
		@Filter(inputChannel = "orders")
		boolean accept() {
			return true;
		}

	}

	static class Lookalike extends Closing implements ApplicationRunner {

		@NightlyJob
		@Publisher("orders")
		String run() {
			return "order";
		}

		@Override
		public void run(ApplicationArguments arguments) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class PolledSource {

		@Bean
		@OnOneMember("source")
		MethodInvokingMessageSource source() {
			MethodInvokingMessageSource source = new MethodInvokingMessageSource();
			source.setObject("order");
			source.setMethodName("toString");
			return source;
		}

		@Bean
		IntegrationFlow flow(MethodInvokingMessageSource source) {
			return IntegrationFlow.from(source, (adapter) -> adapter.poller(Pollers.fixedDelay(1000))).nullChannel();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class ProducerInFlow {

		@Bean
		@OnOneMember("producer")
		MessageProducerSupport producer() {
			return new MessageProducerSupport() {
			};
		}

		@Bean
		IntegrationFlow flow(MessageProducerSupport producer) {
			return IntegrationFlow.from(producer).nullChannel();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class ConsumedHandler {

		@Bean
		@OnOneMember("handler")
		MessageTransformingHandler handler() {
			return new MessageTransformingHandler((message) -> message);
		}

		@Bean
		ConsumerEndpointFactoryBean consumer(MessageTransformingHandler handler) {
			ConsumerEndpointFactoryBean consumer = new ConsumerEndpointFactoryBean();
			consumer.setHandler(handler);
			consumer.setInputChannelName("errorChannel");
			return consumer;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class StartAsInitMethod {

		@Bean(initMethod = "start")
		@OnOneMember("importer")
		SmartLifecycle importer(Journal journal) {
			return new JournalingLifecycle(journal, "importer");
		}

	}

	@OnOneMember("start-as-listener")
	static class StartAsListener extends JournalingLifecycle {

		StartAsListener(Journal journal) {
			super(journal, "listener");
		}

		@Override
		@EventListener(ContextRefreshedEvent.class)
		public void start() {
			super.start();
		}

	}

	@Import(GuardedLifecycleTests.Final.class)
	static class Starter extends JournalingLifecycle {

		private final Lifecycle owned;

		Starter(Journal journal, GuardedLifecycleTests.Final owned) {
			super(journal, "starter");
			this.owned = owned;
		}

		@Override
		public void start() {
			this.owned.start();
		}

	}

	@OnOneMember("always-running")
	static class AlwaysRunning extends JournalingLifecycle {

		AlwaysRunning(Journal journal) {
			super(journal, "always");
		}

		@Override
		public boolean isRunning() {
			return true;
		}

	}

}
