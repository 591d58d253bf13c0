package io.clusterboot.spring.autoconfigure.shedlock;

import java.time.Duration;
import java.util.Optional;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.HeldLock;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.internal.spring.shedlock.ClusterLockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the contract tests of ShedLock with {@link ClusterLockProvider}.
 */
@Tag("slow")
class ClusterLockProviderContractTests extends AbstractExtensibleLockProviderIntegrationTest {

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() throws InterruptedException {
		context = SpringApplication.run(ClusterLockProviderTests.Application.class, "--clusterboot.port=0",
				"--spring.main.web-application-type=none");
		ClusterLockProviderTests.awaitLocks(context);
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Override
	protected ExtensibleLockProvider getLockProvider() {
		return (ExtensibleLockProvider) context.getBean(LockProvider.class);
	}

	@Override
	protected void assertUnlocked(String lockName) {
		assertThat(tryLock(lockName)).isPresent();
	}

	@Override
	protected void assertLocked(String lockName) {
		assertThat(tryLock(lockName)).isEmpty();
	}

	private static Optional<HeldLock> tryLock(String lockName) {
		try {
			HeldLock lock = context.getBean(DefaultClusterLocks.class)
				.tryClaim(LockName.ofKey("shedlock:" + lockName), Duration.ZERO, Duration.ZERO);
			if (lock != null) {
				lock.release();
			}
			return Optional.ofNullable(lock);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
