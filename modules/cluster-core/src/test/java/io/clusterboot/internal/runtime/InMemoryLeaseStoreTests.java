package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InMemoryLeaseStore}.
 */
class InMemoryLeaseStoreTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final NodeId A = new NodeId(new NodeAddress("a", 1), 1);

	private static final NodeId B = new NodeId(new NodeAddress("b", 1), 1);

	private final AtomicLong now = new AtomicLong(1000);

	private final InMemoryLeaseStore leases = new InMemoryLeaseStore(this.now::get);

	@Test
	void aLeaseHasOneOwnerUntilItExpiresAndItsTokenGrowsWithEachOwner() {
		assertThat(this.leases.acquire("shop", A, MINUTE)).hasValue(1);
		this.now.addAndGet(59_999);
		assertThat(this.leases.acquire("shop", B, MINUTE)).isEmpty();
		this.now.addAndGet(1);
		assertThat(this.leases.acquire("shop", B, MINUTE)).hasValue(2);
		assertThat(this.leases.acquire("shop", A, MINUTE)).isEmpty();
	}

	@Test
	void theOwnerRenewsItsLeaseAndKeepsTheToken() {
		this.leases.acquire("shop", A, MINUTE);
		this.now.addAndGet(40_000);
		assertThat(this.leases.acquire("shop", A, MINUTE)).hasValue(1);
		this.now.addAndGet(40_000);
		assertThat(this.leases.acquire("shop", B, MINUTE)).isEmpty();
	}

	@Test
	void aLeaseThatHasExpiredGetsANewTokenEvenForTheSameOwner() {
		this.leases.acquire("shop", A, MINUTE);
		this.now.addAndGet(60_000);
		assertThat(this.leases.acquire("shop", A, MINUTE)).hasValue(2);
	}

	@Test
	void aReleasedLeaseIsFreeAndItsTokenIsNotUsedAgain() {
		this.leases.acquire("shop", A, MINUTE);
		this.leases.release("shop", 1);
		assertThat(this.leases.acquire("shop", A, MINUTE)).hasValue(2);
		this.leases.release("shop", 1);
		assertThat(this.leases.acquire("shop", B, MINUTE)).as("only the newest token releases").isEmpty();
	}

	@Test
	void leasesWithDifferentNamesAreIndependent() {
		assertThat(this.leases.acquire("shop", A, MINUTE)).isPresent();
		assertThat(this.leases.acquire("bank", B, MINUTE)).isPresent();
	}

}
