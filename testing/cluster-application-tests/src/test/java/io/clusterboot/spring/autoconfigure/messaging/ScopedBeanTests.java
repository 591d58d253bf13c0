package io.clusterboot.spring.autoconfigure.messaging;

import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.OverridingClassLoader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for listeners and services on beans that are not plain singletons.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("patient")
class ScopedBeanTests {

	private final AtomicInteger instances = new AtomicInteger();

	private final ApplicationContextRunner node = TwoNodes.runner().withBean(AtomicInteger.class, () -> this.instances);

	@ParameterizedTest
	@EnumSource(names = { "NO", "INTERFACES", "TARGET_CLASS" })
	void messagesReachTheCurrentInstanceOfARefreshScope(ScopedProxyMode mode, CapturedOutput output) {
		with(Numbered.class, "refresh", mode).withBean(RefreshScope.class)
			.withUserConfiguration(Client.class)
			.run((context) -> {
				for (int expected = 1; expected <= 2; expected++) {
					assertThat(ask(context, "number")).isEqualTo(expected);
					assertThat(ask(context, "final")).isEqualTo(expected);
					assertThat(context.getBean(Numbers.class).number()).isEqualTo(expected);
					context.getBean(RefreshScope.class).refreshAll();
				}
				assertThat(output).doesNotContain("receive no messages");
			});
	}

	@Test
	void eachMessageCreatesAPrototypeThatTheStartHasNotCreated() {
		with(Listener.class, BeanDefinition.SCOPE_PROTOTYPE, ScopedProxyMode.NO).run((context) -> {
			assertThat(ask(context, "number")).isEqualTo(1);
			assertThat(ask(context, "number")).isEqualTo(2);
		});
	}

	@Test
	void prototypeThatTheStartHasCreatedReceivesAllMessages() {
		with(Listener.class, BeanDefinition.SCOPE_PROTOTYPE, ScopedProxyMode.NO).withBean(Owner.class)
			.run((context) -> assertThat(ask(context, "number"))
				.isEqualTo(context.getBean(Owner.class).listener().number));
	}

	@Test
	void onePrototypeServesAllCalls() {
		with(Numbered.class, BeanDefinition.SCOPE_PROTOTYPE, ScopedProxyMode.NO).withUserConfiguration(Client.class)
			.run((context) -> {
				assertThat(context.getBean(Numbers.class).number()).isEqualTo(1);
				assertThat(context.getBean(Numbers.class).number()).isEqualTo(1);
			});
	}

	@Test
	void beanThatIsNeverCreatedMayReferToAMissingClass() throws ClassNotFoundException {
		ClassLoader loader = new OverridingClassLoader(getClass().getClassLoader()) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.startsWith(ScopedBeanTests.class.getName());
			}

			@Override
			protected Class<?> loadClassForOverriding(String name) throws ClassNotFoundException {
				if (name.equals(Listener.class.getName())) {
					throw new ClassNotFoundException(name);
				}
				return super.loadClassForOverriding(name);
			}

		};
		with(loader.loadClass(Owner.class.getName()), BeanDefinition.SCOPE_PROTOTYPE, ScopedProxyMode.NO)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void firstMessageCreatesALazyBean(CapturedOutput output) {
		this.node.withUserConfiguration(LazyBeans.class).run((context) -> {
			assertThat(this.instances).hasValue(0);
			assertThat(ask(context, "number")).isEqualTo(1);
			assertThat(ask(context, "number")).isEqualTo(1);
			assertThat(output).doesNotContain("receive no messages");
			context.getBean("hidden");
			assertThat(output)
				.containsOnlyOnce("The @ClusterListener methods of the bean 'hidden' receive no messages");
		});
	}

	@ParameterizedTest
	@CsvSource({ "Listener, request, TARGET_CLASS, is not active while a message is handled",
			"Service, session, NO, is not active while a message is handled",
			"Listener, tenant, NO, is not registered" })
	void startFailsIfTheScopeCannotBeActive(String type, String scope, ScopedProxyMode mode, String reason)
			throws ClassNotFoundException {
		with(Class.forName(ScopedBeanTests.class.getName() + "$" + type), scope, mode)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("The bean 'scoped' receives messages of the cluster, but its scope '%s' %s",
						scope, reason));
	}

	private ApplicationContextRunner with(Class<?> type, String scope, ScopedProxyMode mode) {
		return this.node.withInitializer((context) -> {
			BeanDefinitionRegistry registry = (BeanDefinitionRegistry) context.getBeanFactory();
			BeanDefinition definition = new RootBeanDefinition(type);
			definition.setScope(scope);
			registry.registerBeanDefinition("scoped",
					(mode == ScopedProxyMode.NO) ? definition
							: ScopedProxyUtils
								.createScopedProxy(new BeanDefinitionHolder(definition, "scoped"), registry,
										mode == ScopedProxyMode.TARGET_CLASS)
								.getBeanDefinition());
		});
	}

	private static Integer ask(ApplicationContext context, String handler) {
		return context.getBean(ClusterTemplate.class).anyMember().askAndWait(handler, "which", Integer.class);
	}

	@ClusterExchange
	interface Numbers {

		int number();

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Numbers.class)
	static class Client {

	}

	static class Listener {

		final int number;

		Listener(AtomicInteger instances) {
			this.number = instances.incrementAndGet();
		}

		@ClusterListener("number")
		int onQuestion(String question) {
			return this.number;
		}

		/** A proxy would run it on itself, where no field is set. */
		@ClusterListener("final")
		final int onFinalQuestion(String question) {
			return this.number;
		}

	}

	record Owner(Listener listener) {
	}

	static class Numbered extends Listener implements Numbers {

		Numbered(AtomicInteger instances) {
			super(instances);
		}

		@Override
		public int number() {
			return this.number;
		}

	}

	static class Service implements Numbers {

		@Override
		public int number() {
			return 0;
		}

	}

	@Lazy
	@Configuration(proxyBeanMethods = false)
	static class LazyBeans {

		@Bean
		Listener declared(AtomicInteger instances) {
			return new Listener(instances);
		}

		@Bean
		Object hidden(AtomicInteger instances) {
			return new Listener(instances);
		}

	}

}
