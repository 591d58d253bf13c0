package io.clusterboot.spring.autoconfigure.ports;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.spring.ports.ShutdownDelay;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ShutdownDelay}.
 */
class ShutdownDelayTests {

	private static final Duration DELAY = Duration.ofSeconds(3);

	private static final Member SERVER = FakeCluster.member(7946, MemberStatus.UP,
			Map.of("http-port", "8080", "zone", "eu-1"));

	private static final Member OTHER = FakeCluster.member(7947, MemberStatus.UP);

	private final FakeCluster cluster = new FakeCluster();

	private final List<Duration> delays = new ArrayList<>();

	@Test
	void withdrawsThePortsAndKeepsWorkingDuringTheDelay() {
		this.cluster.show(FakeCluster.state(1, SERVER, OTHER));
		GenericApplicationContext context = new GenericApplicationContext();
		context.registerBean(ThreadPoolTaskExecutor.class);
		List<Future<?>> tasks = new ArrayList<>();
		context.addApplicationListener(new ShutdownDelay(this.cluster, context, DELAY, (delay) -> {
			this.delays.add(delay);
			tasks.add(context.getBean(ThreadPoolTaskExecutor.class).submit(() -> {
			}));
			assertThat(this.cluster.commands()).containsExactly("put {http-port=}");
		}));
		context.refresh();
		context.close();
		assertThat(this.delays).containsExactly(DELAY);
		assertThat(tasks).singleElement().satisfies((task) -> assertThat(task).succeedsWithin(Patience.LIMIT));
	}

	@Test
	void doesNotDelayIfNoOtherMemberCanTakeOver() {
		this.cluster.show(FakeCluster.state(1, SERVER, FakeCluster.member(7947, MemberStatus.LEAVING)));
		close();
		assertThat(this.delays).isEmpty();
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void weaklyUpMemberCanTakeOver() {
		this.cluster.show(FakeCluster.state(1, SERVER, FakeCluster.member(7947, MemberStatus.WEAKLY_UP)));
		close();
		assertThat(this.delays).containsExactly(DELAY);
	}

	@Test
	void backsOffForABeanWithTheSameName() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterShutdownAutoConfiguration.class))
			.withBean(FakeCluster.class)
			.withBean("clusterShutdownDelay", String.class, () -> "none")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ShutdownDelay.class));
	}

	@Test
	void doesNotDelayWithoutAServer() {
		this.cluster.show(FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP), OTHER));
		close();
		assertThat(this.delays).isEmpty();
	}

	@Test
	void withdrawsThePortsEvenWithoutADelay() {
		this.cluster.show(FakeCluster.state(1, SERVER, OTHER));
		GenericApplicationContext context = new GenericApplicationContext();
		context.addApplicationListener(new ShutdownDelay(this.cluster, context, Duration.ZERO, this.delays::add));
		context.refresh();
		context.close();
		assertThat(this.delays).isEmpty();
		assertThat(this.cluster.commands()).containsExactly("put {http-port=}");
	}

	@Test
	void ignoresChildContexts() {
		this.cluster.show(FakeCluster.state(1, SERVER, OTHER));
		GenericApplicationContext context = new GenericApplicationContext();
		context.addApplicationListener(new ShutdownDelay(this.cluster, context, DELAY, this.delays::add));
		context.refresh();
		GenericApplicationContext child = new GenericApplicationContext(context);
		child.refresh();
		child.close();
		assertThat(this.delays).isEmpty();
		context.close();
		assertThat(this.delays).hasSize(1);
	}

	@Test
	void failsIfTheDelayIsOutOfRange() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterShutdownAutoConfiguration.class))
			.withBean(FakeCluster.class)
			.withPropertyValues("clusterboot.shutdown-delay=1h")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageContaining("clusterboot.shutdown-delay"));
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> new ShutdownDelay(this.cluster,
				new GenericApplicationContext(), Duration.ofMillis(-1), this.delays::add));
	}

	private void close() {
		GenericApplicationContext context = new GenericApplicationContext();
		context.addApplicationListener(new ShutdownDelay(this.cluster, context, DELAY, this.delays::add));
		context.refresh();
		context.close();
	}

}
