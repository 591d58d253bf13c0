package com.example.billing;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.NodeAddress;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples in {@link Payments}.
 */
@Tag("slow")
class PaymentsTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private final ClusterNode node = ClusterNode
		.start(ClusterSettings.builder().name("billing").address(new NodeAddress("127.0.0.1", 0)).build());

	private final CountingLedger ledger = new CountingLedger();

	private final Payments payments = new Payments(this.node.locks(), this.ledger);

	@AfterEach
	void stop() {
		this.node.close();
	}

	@Test
	void anExportIsSkippedOnlyIfAnotherOneRuns() throws InterruptedException {
		AsyncClusterLock other = this.node.locks().acquireAsync("export", LONG).join();
		assertThat(this.payments.export()).isFalse();
		other.close();
		assertThat(this.payments.export()).isTrue();
		assertThat(this.ledger.exported).isGreaterThan(other.token());
		this.node.close();
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(this.payments::export);
	}

	@Test
	void bookingsTakeTurnsAlthoughSubscribersCancel() {
		Flux<String> bookings = Flux.range(0, 40)
			.flatMap((i) -> (i % 2 == 0) ? this.payments.book("1")
					: this.payments.book("1").timeout(Duration.ofMillis(i), Mono.empty()));
		assertThat(bookings.collectList().block(LONG)).hasSizeGreaterThanOrEqualTo(20).containsOnly("1 at a time");
		assertThat(this.payments.book("1").block(LONG)).isEqualTo("1 at a time");
	}

	private static final class CountingLedger implements Payments.Ledger {

		private final AtomicInteger inside = new AtomicInteger();

		private long exported;

		@Override
		public void export(long token) {
			this.exported = token;
		}

		@Override
		public Mono<String> book(String account, long token) {
			return Mono.fromSupplier(this.inside::incrementAndGet)
				.delayElement(Duration.ofMillis(2))
				.map((count) -> this.inside.getAndDecrement() + " at a time");
		}

	}

}
