package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests contact points and the witness with a simulated API server.
 */
class KubernetesApiTests {

	private static final NodeId ONE = new NodeId(new NodeAddress("one", 1), 1);

	private static final NodeId OTHER = new NodeId(new NodeAddress("other", 1), 1);

	private static final Duration VALIDITY = Duration.ofMillis(10_200);

	@TempDir
	private Path account;

	private FakeApiServer server;

	private long now;

	@BeforeEach
	void start() throws IOException {
		this.server = new FakeApiServer(this.account);
	}

	@AfterEach
	void stop() {
		this.server.close();
	}

	@Test
	void findsOnlyRunningPods() {
		assertThat(new PodContactPoints(api(), "app=shop", 7946).findContactPoints())
			.containsExactly(new NodeAddress("127.0.0.1", 7946));
	}

	@Test
	void aLeaseExpiresWhenItHasNotChangedForItsDuration() {
		LeaseStore other = store();
		assertThat(store().acquire("shop", ONE, VALIDITY)).hasValue(1);
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
		this.now += Duration.ofHours(1).toNanos();
		assertThat(store().acquire("shop", ONE, VALIDITY)).hasValue(1);
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
		this.now += VALIDITY.toNanos();
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
		this.now += Duration.ofSeconds(1).toNanos();
		assertThat(other.acquire("shop", OTHER, VALIDITY)).hasValue(2);
	}

	@Test
	void aReleaseFreesOnlyTheLeaseWithItsToken() {
		LeaseStore one = store();
		one.acquire("shop", ONE, VALIDITY);
		one.release("shop", 1);
		assertThat(store().acquire("shop", OTHER, VALIDITY)).hasValue(2);
		one.release("shop", 1);
		assertThat(store().acquire("shop", ONE, VALIDITY)).isEmpty();
	}

	@Test
	void aTokenFromBeforeTheDeletionOfALeaseDoesNotReleaseIt() {
		LeaseStore one = store();
		one.acquire("shop", ONE, VALIDITY);
		this.server.deleteLease();
		assertThat(store().acquire("shop", OTHER, VALIDITY)).hasValue(1);
		one.release("shop", 1);
		assertThat(one.acquire("shop", ONE, VALIDITY)).isEmpty();
	}

	@Test
	void aRenewalBetweenReadingAndWritingKeepsTheLease() {
		store().acquire("shop", ONE, VALIDITY);
		// the clock is read between the requests
		LeaseStore other = new KubernetesLeaseStore(api(), () -> {
			store().acquire("shop", ONE, VALIDITY);
			return this.now += Duration.ofHours(1).toNanos();
		});
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
	}

	@Test
	void aServerThatIsAwayIsAFailureAndNotARejection() {
		LeaseStore store = store();
		stop();
		assertThatIllegalStateException().isThrownBy(() -> store.acquire("shop", ONE, VALIDITY))
			.withMessageContaining("does not answer");
	}

	private LeaseStore store() {
		return new KubernetesLeaseStore(api(), () -> this.now);
	}

	private KubernetesApi api() {
		return new KubernetesApi(this.server.url(), null, this.account.toString());
	}

}
