package io.clusterboot.spring.autoconfigure;

import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.clusterboot.internal.transport.Transport;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link SecretSetup}.
 */
class SecretSetupTests {

	private static final String SECRET = "0123456789abcdef0123456789abcdef";

	private static final String OTHER = "fedcba9876543210fedcba9876543210";

	/** One derives the keys, and one sets up TLS. */
	private static final int TASKS = 2;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class))
		.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0",
				ConfiguredSecrets.SECRET + "=" + SECRET);

	@Test
	@Tag("slow")
	void theTransportUsesTheKeysThatWereDerivedEarly() {
		assertTasks(this.contextRunner.withPropertyValues("spring.application.name=shop",
				ConfiguredSecrets.ACCEPTED + "=" + SECRET), TASKS);
	}

	@Test
	@Tag("slow")
	void derivesAgainIfACustomizerChangesTheName() {
		assertTasks(
				this.contextRunner.withBean(ClusterSettingsCustomizer.class, () -> (settings) -> settings.name("b")),
				TASKS + 1);
	}

	@Test
	@Tag("slow")
	void derivesAgainIfTheApplicationChangesTheSecret() {
		assertTasks(beforeTheBeans(SecretSetupTests::replaceSecret), TASKS + 1);
	}

	@Test
	@Tag("slow")
	void anUnfitSecretThatTheApplicationReplacesDoesNotFailTheStart() {
		assertTasks(beforeTheBeans(SecretSetupTests::replaceSecret)
			.withPropertyValues(ConfiguredSecrets.SECRET + "=ENC(short)"), TASKS);
	}

	@Test
	@Tag("slow")
	void aFailedStartLeavesNoWorkRunning() {
		AtomicReference<SecretSetup> setup = new AtomicReference<>();
		beforeTheBeans((context) -> {
			setup.set(context.getBean(SecretSetup.class));
			throw new IllegalStateException("broken");
		}).run((context) -> assertThat(context).getFailure().hasRootCauseMessage("broken"));
		assertThat(executorOf(setup.get()).isTerminated()).isTrue();
		assertThat(executorOf(setup.get()).getCompletedTaskCount()).isOne();
	}

	@Test
	void startsNoThreadWithoutASecret() {
		assertThat(threadsFor(new MockEnvironment())).isZero();
	}

	@Test
	void startsNoThreadWhileTheApplicationIsProcessedAheadOfTime() {
		System.setProperty(AbstractAotProcessor.AOT_PROCESSING, "true");
		try {
			assertThat(threadsFor(new MockEnvironment().withProperty(ConfiguredSecrets.SECRET, SECRET))).isZero();
		}
		finally {
			System.clearProperty(AbstractAotProcessor.AOT_PROCESSING);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void backsOffWithATransportOfTheApplication() {
		this.contextRunner.withBean(FakeCluster.class)
			.withBean(Transport.class, () -> mock(Transport.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(SecretSetup.class));
	}

	/** Spring creates a bean post processor after it has run {@link SecretSetup}. */
	private ApplicationContextRunner beforeTheBeans(Consumer<GenericApplicationContext> action) {
		return this.contextRunner.withInitializer((context) -> {
			GenericApplicationContext generic = (GenericApplicationContext) context;
			generic.registerBean(BeanPostProcessor.class, () -> {
				action.accept(generic);
				return new BeanPostProcessor() {
				};
			});
		});
	}

	private static void replaceSecret(GenericApplicationContext context) {
		TestPropertyValues.of(ConfiguredSecrets.SECRET + "=" + OTHER).applyTo(context);
	}

	private static void assertTasks(ApplicationContextRunner runner, int tasks) {
		AtomicReference<SecretSetup> setup = new AtomicReference<>();
		runner.run((context) -> setup.set(context.getBean(SecretSetup.class)));
		assertThat(executorOf(setup.get()).getCompletedTaskCount()).isEqualTo(tasks);
	}

	private static int threadsFor(MockEnvironment environment) {
		SecretSetup setup = new SecretSetup(environment);
		setup.postProcessBeanFactory(new DefaultListableBeanFactory());
		return executorOf(setup).getLargestPoolSize();
	}

	private static ThreadPoolExecutor executorOf(SecretSetup setup) {
		return (ThreadPoolExecutor) setup.executor();
	}

}
