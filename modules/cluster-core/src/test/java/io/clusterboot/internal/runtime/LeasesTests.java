package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.testsupport.Patience;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Leases}: each request for a lease gets exactly one answer, whatever
 * the store does.
 */
class LeasesTests {

	private static final NodeId OWNER = new NodeId(new NodeAddress("node", 1), 1);

	private final BlockingQueue<Input> answers = new LinkedBlockingQueue<>();

	@Test
	void theStoreReceivesNameOwnerAndValidityOnAThreadOfItsOwn() throws Exception {
		BlockingQueue<String> asked = new LinkedBlockingQueue<>();
		Input.LeaseAnswered answer = ask((name, owner, validity) -> asked
			.add(name + " " + owner + " " + validity + " " + Thread.currentThread().getName()), Patience.LIMIT);
		assertThat(answer.result()).isEqualTo(new LeaseResult.Held(1));
		assertThat(asked).containsExactly("shop node:1#1 PT2M cluster-lease");
	}

	@Test
	void aLeaseIsNotAcquiredIfTheStoreThrowsAnException() throws Exception {
		Input.LeaseAnswered answer = ask((name, owner, validity) -> {
			throw new IllegalStateException("no database");
		}, Patience.LIMIT);
		assertThat(failure(answer)).contains("no database");
	}

	@Test
	void aLeaseIsNotAcquiredIfTheStoreThrowsAnError() throws Exception {
		Input.LeaseAnswered answer = ask((name, owner, validity) -> {
			throw new NoClassDefFoundError("driver");
		}, Patience.LIMIT);
		assertThat(failure(answer)).contains("driver");
	}

	@Test
	@Tag("slow")
	void aStoreThatDoesNotAnswerInTimeIsInterrupted() throws Exception {
		CountDownLatch interrupted = new CountDownLatch(1);
		Answer blocking = (name, owner, validity) -> {
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				interrupted.countDown();
			}
			return true;
		};
		// A request whose thread has not started within the timeout never reaches the
		// store.
		int attempts = 0;
		do {
			assertThat(++attempts).as("requests without an interruption").isLessThan(10);
			assertThat(failure(ask(blocking, Duration.ofMillis(100)))).isEqualTo("no answer within 100 ms");
		}
		while (!interrupted.await(1, TimeUnit.SECONDS));
		assertThat(this.answers).as("a late answer is ignored").isEmpty();
	}

	@Test
	void aLeaseIsNotAcquiredWithoutAStore() throws Exception {
		assertThat(failure(ask(null, Patience.LIMIT))).isEqualTo("there is no lease store");
	}

	@Test
	void aLateReleaseDoesNotEndALeaseThatWasAcquiredAfterIt() throws Exception {
		CountDownLatch mayRelease = new CountDownLatch(1);
		CountDownLatch released = new CountDownLatch(1);
		InMemoryLeaseStore memory = new InMemoryLeaseStore();
		Leases leases = new Leases(new LeaseStore() {

			@Override
			public OptionalLong acquire(String name, NodeId owner, Duration validity) {
				return memory.acquire(name, owner, validity);
			}

			@Override
			public void release(String name, long token) {
				boolean late = Thread.currentThread().getName().equals("cluster-lease-release");
				if (late) {
					awaitUninterruptibly(mayRelease);
				}
				memory.release(name, token);
				if (late) {
					released.countDown();
				}
			}

		}, this.answers::add);
		leases.ask(request(1, Patience.LIMIT));
		assertAcquired();
		leases.release(new Output.ReleaseLease("shop", OWNER));
		leases.ask(request(2, Patience.LIMIT));
		assertAcquired();
		mayRelease.countDown();
		assertThat(released.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		assertThat(memory.acquire("shop", new NodeId(new NodeAddress("other", 1), 1), Duration.ofMinutes(2))).isEmpty();
		assertThat(memory.acquire("shop", OWNER, Duration.ofMinutes(2))).hasValue(2);
	}

	@Test
	void aReleaseThatFailsIsRepeatedBeforeTheNextRequest() throws Exception {
		AtomicInteger releases = new AtomicInteger();
		Leases leases = new Leases(new LeaseStore() {

			@Override
			public OptionalLong acquire(String name, NodeId owner, Duration validity) {
				return OptionalLong.of(1 + releases.get());
			}

			@Override
			public void release(String name, long token) {
				if (Thread.currentThread().getName().equals("cluster-lease-release")) {
					throw new IllegalStateException("no database");
				}
				releases.incrementAndGet();
			}

		}, this.answers::add);
		leases.ask(request(1, Patience.LIMIT));
		assertAcquired();
		leases.release(new Output.ReleaseLease("shop", OWNER));
		leases.ask(request(2, Patience.LIMIT));
		assertAcquired();
		leases.ask(request(3, Patience.LIMIT));
		assertAcquired();
		assertThat(releases).as("a renewal releases nothing").hasValue(1);
	}

	@Test
	void aStoreOfAnApplicationKeepsNoDeputies() throws Exception {
		Output.ReadLease read = new Output.ReadLease(1, "shop", OWNER, Patience.LIMIT);
		new Leases(new InMemoryLeaseStore(), this.answers::add).ask(read);
		assertThat(this.answers.poll(Patience.SECONDS, TimeUnit.SECONDS))
			.isEqualTo(new Input.LeaseAnswered(read, new LeaseResult.Unsupported()));
	}

	private static String failure(Input.LeaseAnswered answer) {
		return ((LeaseResult.Failed) answer.result()).reason();
	}

	private void assertAcquired() throws InterruptedException {
		assertThat(this.answers.poll(Patience.SECONDS, TimeUnit.SECONDS)).isInstanceOfSatisfying(
				Input.LeaseAnswered.class,
				(answer) -> assertThat(answer.result()).isInstanceOf(LeaseResult.Held.class));
	}

	private static void awaitUninterruptibly(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Output.AcquireLease request(long number, Duration timeout) {
		return new Output.AcquireLease(number, "shop", OWNER, Duration.ofMinutes(2), timeout);
	}

	private Input.LeaseAnswered ask(@Nullable Answer answer, Duration timeout) throws InterruptedException {
		Output.AcquireLease leaseRequest = request(7, timeout);
		new Leases((answer != null) ? new Store(answer) : null, this.answers::add).ask(leaseRequest);
		Input answered = this.answers.poll(Patience.SECONDS, TimeUnit.SECONDS);
		assertThat(answered).isInstanceOf(Input.LeaseAnswered.class);
		assertThat(((Input.LeaseAnswered) answered).request()).isEqualTo(leaseRequest);
		return (Input.LeaseAnswered) answered;
	}

	/** Decides whether a lease is acquired. */
	@FunctionalInterface
	private interface Answer {

		boolean isAcquired(String name, NodeId owner, Duration validity);

	}

	private record Store(Answer answer) implements LeaseStore {

		@Override
		public OptionalLong acquire(String name, NodeId owner, Duration validity) {
			return this.answer.isAcquired(name, owner, validity) ? OptionalLong.of(1) : OptionalLong.empty();
		}

		@Override
		public void release(String name, long token) {
			throw new UnsupportedOperationException();
		}

	}

}
