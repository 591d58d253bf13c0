package io.clusterboot.spring.autoconfigure;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for {@link ClusterPreinitializingApplicationListener}.
 */
class ClusterPreinitializingApplicationListenerTests {

	private final CountDownLatch transportPreloaded = new CountDownLatch(1);

	private final CountDownLatch joinPreloaded = new CountDownLatch(1);

	private final CountDownLatch secretWarmedUp = new CountDownLatch(1);

	private final AtomicBoolean hasRun = new AtomicBoolean();

	private final ClusterPreinitializingApplicationListener listener = new ClusterPreinitializingApplicationListener(
			this.transportPreloaded::countDown, this.joinPreloaded::countDown, this.secretWarmedUp::countDown,
			this.hasRun);

	@Test
	void preloadsClassesForJoiningWithSeedNodes() throws InterruptedException {
		assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
		prepare(new MockEnvironment().withProperty("clusterboot.seed-nodes", "127.0.0.1:7946"));
		assertThat(this.joinPreloaded.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		assertThat(this.transportPreloaded.getCount()).isOne();
	}

	@Test
	void preloadsClassesForJoiningWithAListOfSeedNodes() throws InterruptedException {
		assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
		prepare(new MockEnvironment().withProperty("clusterboot.seed-nodes[0]", "127.0.0.1:7946"));
		assertThat(this.joinPreloaded.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void preloadsOnlyTheTransportWithoutSeedNodes() throws InterruptedException {
		assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
		prepare(new MockEnvironment());
		assertThat(this.transportPreloaded.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		assertThat(this.joinPreloaded.getCount()).isOne();
		assertThat(this.secretWarmedUp.getCount()).isOne();
	}

	@Test
	void warmsUpTheDerivationOfASecretFirst() throws InterruptedException {
		assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
		prepare(new MockEnvironment().withProperty(ConfiguredSecrets.SECRET, "${not-resolved-yet}"));
		assertThat(this.transportPreloaded.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		assertThat(this.secretWarmedUp.getCount()).isZero();
	}

	@Test
	void preloadsClassesOnlyOnce() throws InterruptedException {
		assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
		prepare(new MockEnvironment());
		assertThat(this.transportPreloaded.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		assertThat(this.hasRun).isTrue();
		prepare(new MockEnvironment().withProperty("clusterboot.seed-nodes", "127.0.0.1:7946"));
		assertThat(this.joinPreloaded.getCount()).isOne();
	}

	@Test
	void doesNothingIfTheClusterIsDisabled() {
		prepare(new MockEnvironment().withProperty("clusterboot.seed-nodes", "127.0.0.1:7946")
			.withProperty("clusterboot.enabled", "false"));
		assertThat(this.hasRun).isFalse();
	}

	@Test
	void doesNothingWhileTheApplicationIsProcessedAheadOfTime() {
		System.setProperty(AbstractAotProcessor.AOT_PROCESSING, "true");
		try {
			prepare(new MockEnvironment());
			assertThat(this.hasRun).isFalse();
		}
		finally {
			System.clearProperty(AbstractAotProcessor.AOT_PROCESSING);
		}
	}

	@Test
	void isRegisteredInSpringFactories() {
		assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(ApplicationListener.class))
			.hasAtLeastOneElementOfType(ClusterPreinitializingApplicationListener.class);
	}

	private void prepare(MockEnvironment environment) {
		this.listener.onApplicationEvent(new ApplicationEnvironmentPreparedEvent(new DefaultBootstrapContext(),
				new SpringApplication(), new String[0], environment));
	}

}
