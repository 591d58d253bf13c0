package io.clusterboot.spring.autoconfigure.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

import io.clusterboot.internal.spring.shedlock.ClusterLockProvider;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterLockProvider}.
 */
class ClusterLockProviderTests {

	/** The first attempt of a process can take longer than ShedLock waits. */
	static void awaitLocks(ConfigurableApplicationContext context) throws InterruptedException {
		context.getBean(ClusterLocks.class).acquire("first", Patience.LIMIT).close();
	}

	@Test
	void aLostLockIsNotExtended() throws Exception {
		Duration minute = Duration.ofMinutes(1);
		SimpleLock lock;
		try (ConfigurableApplicationContext stopped = SpringApplication.run(Application.class, "--clusterboot.port=0",
				"--clusterboot.leave-timeout=0", "--spring.main.web-application-type=none")) {
			awaitLocks(stopped);
			lock = stopped.getBean(LockProvider.class)
				.lock(new LockConfiguration(Instant.now(), "report", minute, Duration.ZERO))
				.orElseThrow();
		}
		assertThat(lock.extend(minute, Duration.ZERO)).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void acceptsAllNamesAndTimesThatShedLockAccepts() throws Exception {
		try (ConfigurableApplicationContext context = start()) {
			awaitLocks(context);
			LockProvider provider = context.getBean(LockProvider.class);
			for (String name : List.of(" ", "n".repeat(255), "n".repeat(5000))) {
				for (Duration time : List.of(Duration.ofMillis(Long.MAX_VALUE), ChronoUnit.FOREVER.getDuration())) {
					LockConfiguration configuration = new LockConfiguration(Instant.now(), name, time, time.negated());
					SimpleLock lock = provider.lock(configuration)
						.orElseThrow()
						.extend(time, Duration.ZERO)
						.orElseThrow();
					assertThat(provider.lock(configuration)).isEmpty();
					lock.unlock();
				}
			}
		}
	}

	/** ShedLock's clock has whole milliseconds, so Instant.now() is usually ahead. */
	@Test
	void aLockWithoutAMinimumTimeIsFreeAtOnceWhateverTheClockOfItsCaller() throws Exception {
		try (ConfigurableApplicationContext context = start()) {
			awaitLocks(context);
			LockProvider provider = context.getBean(LockProvider.class);
			Duration minute = Duration.ofMinutes(1);
			LockConfiguration ahead = new LockConfiguration(Instant.now().plus(minute), "job", minute, Duration.ZERO);
			provider.lock(ahead).orElseThrow().unlock();
			assertThat(provider.lock(ahead)).hasValueSatisfying(SimpleLock::unlock);
		}
	}

	@Test
	void backsOffIfTheApplicationDefinesAProvider() {
		LockProvider own = (configuration) -> Optional.empty();
		SpringApplication application = new SpringApplication(Application.class);
		application
			.addInitializers((context) -> ((org.springframework.context.support.GenericApplicationContext) context)
				.registerBean("own", LockProvider.class, () -> own));
		try (ConfigurableApplicationContext context = application.run("--clusterboot.port=0",
				"--spring.main.web-application-type=none")) {
			assertThat(context.getBean(LockProvider.class)).isSameAs(own);
		}
	}

	private static ConfigurableApplicationContext start() {
		return SpringApplication.run(Application.class, "--clusterboot.port=0",
				"--spring.main.web-application-type=none");
	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterShedLockAutoConfiguration.class })
	static class Application {

	}

}
