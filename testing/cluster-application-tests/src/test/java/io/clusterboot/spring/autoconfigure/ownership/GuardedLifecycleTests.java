package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.OnOneMember;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.messaging.support.GenericMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that {@link OnOneMember} guards a lifecycle bean, whatever would start it.
 */
@Tag("slow")
class GuardedLifecycleTests {

	private static final String ROLE = GuardedApplication.ROLE;

	private static final String[] DECLARED = { "final", "endpoint", "beanMethod", "proxy", "advised start", "lazy",
			"registered", "early" };

	private final ApplicationContextRunner declarations = GuardedApplication.runner(Declarations.class)
		.withInitializer((context) -> {
			Journal journal = new Journal();
			context.getBeanFactory().registerSingleton("journal", journal);
			context.getBeanFactory().registerSingleton("registered", new Importer(journal, "registered"));
		});

	@Test
	void startsEachKindOfBeanOnceOnAMemberWithTheRole() {
		this.declarations.withPropertyValues(GuardedApplication.WITH_ROLE).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitEntries(DECLARED);
			context.start();
			context.close();
			assertThat(DECLARED).allMatch((bean) -> journal.count(bean) == 1, "started once");
			assertThat(journal.count("final stopped")).isOne();
		});
	}

	@Test
	void neitherTheContextNorADependentBeanStartsABean() {
		this.declarations.run((context) -> {
			GuardedApplication.assertIdle(context, DECLARED);
			context.start();
			context.pause();
			context.restart();
			context.stop();
			context.start();
			GuardedApplication.assertIdle(context, DECLARED);
			assertThat(GuardedApplication.journal(context).count("dependent")).isEqualTo(3);
		});
	}

	@Test
	void guardsALazyBeanWhoseDefinitionHidesItsClass() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(HiddenClass.class)
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())),
				"hidden");
	}

	@Test
	void stopsABeanBeforeALifecycleBeanThatItDependsOn() {
		GuardedApplication.runner(UsesConnection.class)
			.withPropertyValues(GuardedApplication.WITH_ROLE)
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				journal.awaitEntries("user");
				context.stop();
				context.start();
				await().until(() -> journal.count("user") == 2);
				context.close();
				assertThat(journal.count("user stops while connected")).isEqualTo(2);
			});
	}

	@Test
	void guardsALazyFactoryBean() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(Factory.class), "factory");
	}

	@Test
	void guardsABeanThatHasASecondDefinition() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(SecondDefinition.class), "twice");
	}

	@Test
	void guardsABeanFromALifecycleProcessorOfTheApplication() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(Final.class)
			.withBean("lifecycleProcessor", DefaultLifecycleProcessor.class, () -> new DefaultLifecycleProcessor() {
			}), "final");
	}

	@Test
	void aRefreshOfItsScopeReplacesARunningBean() {
		GuardedApplication.runner(Refreshable.class)
			.withConfiguration(AutoConfigurations.of(RefreshAutoConfiguration.class))
			.withPropertyValues(GuardedApplication.WITH_ROLE)
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				journal.awaitEntries("bean 1");
				context.getBean(RefreshScope.class).refreshAll();
				assertThat(journal.count("bean 1 stopped")).isOne();
				journal.awaitEntries("bean 2");
			});
	}

	@Test
	void stopsABeanThatDoesNotReportThatItRuns() {
		GuardedApplication.runner(NeverRunning.class).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitEntries("never running");
			context.pause();
			assertThat(journal.count("never running stopped")).isOne();
		});
	}

	@Test
	void startsThePlainLifecycleBeansThatABeanDependsOnWithIt() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(UsesSession.class), "socket", "session after socket",
				"reader after session");
	}

	@Test
	void aFactoryAndItsProductHaveOneKey() {
		GuardedApplication.runner(ImporterFactory.class)
			.withPropertyValues(GuardedApplication.WITH_ROLE)
			.run((context) -> {
				context.getBean(Final.class);
				GuardedApplication.journal(context).awaitEntries("factory", "final", GuardedApplication.OWNED);
				assertThat(context.getBean(Ownership.class).owners().join()).extracting(OwnedKey::key)
					.containsExactlyInAnyOrder("importer", GuardedApplication.OWNED);
			});
	}

	@Test
	void guardsAProducerThatIsNoPartOfAFlow() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(ProducerNextToAFlow.class), "producer");
	}

	@Test
	void aDirectCallIsAnOrdinaryCall() {
		GuardedApplication.runner(Final.class).run((context) -> {
			context.getBean(Final.class).start();
			assertThat(context.getBean(Final.class).isRunning()).isTrue();
		});
	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Final.class, Endpoint.class })
	static class Declarations {

		@Bean
		@OnOneMember(value = "bean-method", role = ROLE)
		SmartLifecycle beanMethod(Journal journal) {
			return new JournalingLifecycle(journal, "beanMethod");
		}

		@Bean
		SmartLifecycle proxy(Journal journal) {
			ProxyFactory proxy = new ProxyFactory(new Importer(journal, "proxy"));
			proxy.addAdvice((MethodInterceptor) (invocation) -> {
				journal.add("advised " + invocation.getMethod().getName());
				return invocation.proceed();
			});
			return (SmartLifecycle) proxy.getProxy();
		}

		@Bean
		@Lazy
		Importer lazy(Journal journal) {
			return new Importer(journal, "lazy");
		}

		@Bean
		static Importer early(Journal journal) {
			return new Importer(journal, "early");
		}

		@Bean
		static BeanNameAutoProxyCreator orderedPostProcessor(@Qualifier("early") Importer early) {
			return new BeanNameAutoProxyCreator();
		}

		@Bean
		SmartLifecycle dependent(Journal journal, Final first, Endpoint second) {
			return new JournalingLifecycle(journal, "dependent");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class HiddenClass {

		@Bean
		SmartLifecycle importer(Journal journal) {
			return new Importer(journal, "hidden");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class SecondDefinition {

		@Bean
		@OnOneMember(value = "importer", role = ROLE)
		JournalingLifecycle importer(Journal journal) {
			return new JournalingLifecycle(journal, "twice");
		}

		@Bean
		SmartLifecycle sameImporter(@Qualifier("importer") JournalingLifecycle importer) {
			return importer;
		}

	}

	@OnOneMember(value = "importer", role = ROLE)
	static class Importer extends JournalingLifecycle {

		Importer(Journal journal, String name) {
			super(journal, name);
		}

	}

	static final class Final extends Importer {

		Final(Journal journal) {
			super(journal, "final");
		}

	}

	@Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class Refreshable extends Importer {

		Refreshable(Journal journal) {
			super(journal, "bean " + (journal.count("created") + 1));
			journal.add("created");
		}

	}

	@Lazy
	static class Factory extends Importer implements FactoryBean<StringBuilder> {

		Factory(Journal journal) {
			super(journal, "factory");
		}

		@Override
		public StringBuilder getObject() {
			return new StringBuilder();
		}

		@Override
		public Class<?> getObjectType() {
			return StringBuilder.class;
		}

	}

	/** Its methods start and stop are final. */
	@OnOneMember(value = "endpoint", role = ROLE)
	static class Endpoint extends AbstractEndpoint {

		private final Journal journal;

		Endpoint(Journal journal) {
			this.journal = journal;
		}

		@Override
		public String getComponentType() {
			return "endpoint";
		}

		@Override
		protected void doStart() {
			this.journal.add("endpoint");
		}

		@Override
		protected void doStop() {
			this.journal.add("endpoint stopped");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class UsesConnection {

		@Bean
		SmartLifecycle connection(Journal journal) {
			return new JournalingLifecycle(journal, "connection") {
			};
		}

		@Bean
		@OnOneMember(value = "user", role = ROLE)
		SmartLifecycle user(Journal journal, @Qualifier("connection") SmartLifecycle connection) {
			return new JournalingLifecycle(journal, "user") {

				@Override
				public void stop(Runnable callback) {
					journal.add(connection.isRunning() ? "user stops while connected" : "user stops too late");
					super.stop(callback);
				}

			};
		}

	}

	@OnOneMember("never-running")
	static class NeverRunning extends JournalingLifecycle {

		NeverRunning(Journal journal) {
			super(journal, "never running");
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class UsesSession {

		@Bean
		Lifecycle socket(Journal journal) {
			return new PlainLifecycle(() -> journal.add("socket"));
		}

		@Bean
		Lifecycle session(Journal journal, @Qualifier("socket") Lifecycle socket) {
			return new PlainLifecycle(() -> journal.add(socket.isRunning() ? "session after socket" : "too early"));
		}

		@Bean
		@OnOneMember(value = "reader", role = ROLE)
		Lifecycle reader(Journal journal, @Qualifier("session") Lifecycle session) {
			return new PlainLifecycle(() -> journal.add(session.isRunning() ? "reader after session" : "too early"));
		}

	}

	static class PlainLifecycle implements Lifecycle {

		private final Runnable onStart;

		private volatile boolean running;

		PlainLifecycle(Runnable onStart) {
			this.onStart = onStart;
		}

		@Override
		public void start() {
			this.onStart.run();
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	static class ImporterFactory extends Importer implements FactoryBean<Final> {

		private final Final product;

		ImporterFactory(Journal journal) {
			super(journal, "factory");
			this.product = new Final(journal);
		}

		@Override
		public Final getObject() {
			return this.product;
		}

		@Override
		public Class<?> getObjectType() {
			return Final.class;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class ProducerNextToAFlow {

		@Bean
		@OnOneMember(value = "producer", role = ROLE)
		MessageProducerSupport producer() {
			MessageProducerSupport producer = new MessageProducerSupport() {

				@Override
				protected void doStart() {
					sendMessage(new GenericMessage<>("producer"));
				}

			};
			producer.setOutputChannelName("flow.input");
			return producer;
		}

		@Bean
		IntegrationFlow flow(Journal journal) {
			return (flow) -> flow.handle((message) -> journal.add(message.getPayload().toString()));
		}

	}

}
