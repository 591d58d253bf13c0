package io.clusterboot.spring.autoconfigure.ownership;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.AopTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.spy;

/**
 * Tests that a direct call of a job's method and its runs exclude each other.
 */
class DirectCallTests {

	private final Work work = new Work();

	private final ApplicationContextRunner runner = GuardedApplication.runner(Invoices.class)
		.withBean(Work.class, () -> this.work);

	private final ApplicationContextRunner worker = this.runner.withPropertyValues(GuardedApplication.WITH_ROLE);

	@ParameterizedTest
	@ValueSource(classes = { Invoices.class, RenamedInvoices.class })
	@Tag("slow")
	void aCallOnAnotherMemberWaitsForTheRunAndTheNextRunForTheCall(Class<?> version) {
		this.work.runs.drainPermits();
		ApplicationContextRunner caller = GuardedApplication.runner(version).withBean(Work.class, () -> this.work);
		this.worker.run((owner) -> caller.withPropertyValues(seed(owner)).run((other) -> {
			await().until(() -> this.work.running.get() == 1);
			CompletableFuture<String> call = callOn(other);
			await().until(() -> other.getBean(DefaultClusterLocks.class).held() == 1);
			awaitTime(other);
			assertThat(this.work.running).hasValue(1);
			this.work.runs.release(1_000_000);
			await().until(this.work.calls::hasQueuedThreads);
			assertNoRunUntilTheCallEnds(owner, call);
		}));
	}

	@Test
	@Tag("slow")
	void aMemberThatGetsTheJobDuringACallWaitsForIt() {
		this.runner.run((caller) -> {
			CompletableFuture<String> call = callOn(caller);
			await().until(this.work.calls::hasQueuedThreads);
			this.worker.withPropertyValues(seed(caller)).run((owner) -> {
				await().until(() -> owner.getBean(DefaultOwnership.class)
					.owned()
					.stream()
					.map(KeyClaim::key)
					.anyMatch("invoices"::equals));
				assertNoRunUntilTheCallEnds(caller, call);
			});
		});
	}

	@Test
	void aTestCallsTheMethodRightAfterTheStartAndGetsItsResult() {
		this.work.calls.release();
		this.worker.run((context) -> {
			Invoices invoices = context.getBean(Invoices.class);
			assertThat(invoices.send()).isEqualTo("called");
			assertThat(invoices.work).as("a field of the bean").isSameAs(this.work);
			assertThatIOException().isThrownBy(invoices::fail);
			assertThat(this.work.overlaps).hasValue(0);
		});
	}

	@Test
	void aJobKeepsItsClassAndItsState() {
		GuardedApplication.runner(Counter.class)
			.withBean(Work.class, () -> this.work)
			.withBean(Invoices.class)
			.run((context) -> {
				assertThat(context.getBean(Invoices.class).type()).isEqualTo(Invoices.class);
				Counter counter = context.getBean(Counter.class);
				counter.count();
				assertThat(counter.count).isOne();
			});
	}

	@ParameterizedTest
	@ValueSource(classes = { Switch.class, Feed.class, Monitor.class, Equal.class })
	void aBeanThatWouldDifferFromItsProxyGetsNone(Class<?> type) {
		GuardedApplication.runner(type).run((context) -> assertThat(context.getBean(type)).isExactlyInstanceOf(type));
	}

	@Test
	void aBeanWithPrivateInjectedFieldsGetsAProxy() {
		GuardedApplication.runner(Injected.class)
			.run((context) -> assertThat(AopUtils.isAopProxy(context.getBean(Injected.class))).isTrue());
	}

	@Test
	void aSpyAndAProxyOfTheBeanWork() {
		this.work.calls.release();
		BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
		proxies.setBeanNames("*Invoices");
		proxies.setProxyTargetClass(true);
		this.worker.withBean(Spies.class).withBean(BeanNameAutoProxyCreator.class, () -> proxies).run((context) -> {
			Invoices invoices = context.getBean(Invoices.class);
			assertThat(AopUtils.isCglibProxy(invoices)).isTrue();
			assertThat(invoices.send()).isEqualTo("called");
			assertThatIOException().isThrownBy(invoices::fail);
			then(AopTestUtils.<Invoices>getUltimateTargetObject(invoices)).should().fail();
			await().until(() -> this.work.ended.get() > 2);
			assertThat(this.work.overlaps).hasValue(0);
		});
	}

	@Test
	void aRunAndTheLifecycleOfItsBeanCallTheMethodWithoutALock() {
		GuardedApplication.runner(Buffer.class).run((context) -> {
			GuardedApplication.journal(context).awaitEntries("start without lock", "run without lock");
			context.stop();
			GuardedApplication.journal(context).awaitEntries("stop without lock");
		});
	}

	private void assertNoRunUntilTheCallEnds(ApplicationContext member, CompletableFuture<String> call) {
		int before = this.work.ended.get();
		awaitTime(member);
		assertThat(this.work.ended).hasValue(before);
		this.work.calls.release();
		assertThat(call).succeedsWithin(Patience.LIMIT).isEqualTo("called");
		await().until(() -> this.work.ended.get() > before + 1);
		assertThat(this.work.overlaps).hasValue(0);
	}

	/** Lets the time pass in which several runs would begin. */
	private static void awaitTime(ApplicationContext member) {
		int before = GuardedApplication.journal(member).count(GuardedApplication.LOCAL);
		await().until(() -> GuardedApplication.journal(member).count(GuardedApplication.LOCAL) > before + 20);
	}

	private static CompletableFuture<String> callOn(ApplicationContext member) {
		return new SimpleAsyncTaskExecutor().submitCompletable(member.getBean(Invoices.class)::send);
	}

	private static String seed(ApplicationContext member) {
		return "clusterboot.seed-nodes=" + member.getBean(Cluster.class).self().address();
	}

	private static ConditionFactory await() {
		return Awaitility.await().pollInterval(Duration.ofMillis(10)).atMost(Patience.LIMIT);
	}

	/** What all members share. Runs and calls end when they get a permit. */
	static class Work {

		final Semaphore runs = new Semaphore(1_000_000);

		final Semaphore calls = new Semaphore(0);

		final AtomicInteger running = new AtomicInteger();

		final AtomicInteger overlaps = new AtomicInteger();

		final AtomicInteger ended = new AtomicInteger();

	}

	static class Invoices {

		final Work work;

		Invoices(Work work) {
			this.work = work;
		}

		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "invoices", role = GuardedApplication.ROLE)
		String send() throws InterruptedException {
			if (this.work.running.incrementAndGet() > 1) {
				this.work.overlaps.incrementAndGet();
			}
			(JobRun.find().isPresent() ? this.work.runs : this.work.calls).acquire();
			this.work.running.decrementAndGet();
			this.work.ended.incrementAndGet();
			return "called";
		}

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		@OnOneMember("failing")
		void fail() throws IOException {
			throw new IOException("expected in this test");
		}

		Class<?> type() {
			return getClass();
		}

	}

	static class RenamedInvoices extends Invoices {

		RenamedInvoices(Work work) {
			super(work);
		}

	}

	static class Counter {

		int count;

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		@OnOneMember("counter")
		void count() {
			this.count++;
		}

	}

	abstract static class Idle {

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		@OnOneMember("idle")
		void run() {
		}

	}

	static class Switch extends Idle {

		@Value("true")
		volatile boolean enabled;

	}

	static class Feed extends Idle {

		private volatile String error;

		static String errorOf(Feed feed) {
			return feed.error;
		}

	}

	static class Monitor extends Idle {

		synchronized void flush() {
		}

	}

	static class Equal extends Idle {

		@Override
		public boolean equals(Object other) {
			return other instanceof Equal;
		}

		@Override
		public int hashCode() {
			return 1;
		}

	}

	static class Injected extends Idle {

		@Value("10")
		private int size;

		int size() {
			return this.size;
		}

	}

	static class Spies implements BeanPostProcessor {

		@Override
		public Object postProcessBeforeInitialization(Object bean, String beanName) {
			return (bean instanceof Invoices) ? spy(bean) : bean;
		}

	}

	@OnOneMember("buffer")
	static class Buffer implements Lifecycle {

		private final Journal journal;

		private final DefaultClusterLocks locks;

		private final ObjectProvider<Buffer> proxy;

		private final AtomicReference<String> step = new AtomicReference<>("idle");

		Buffer(Journal journal, DefaultClusterLocks locks, ObjectProvider<Buffer> proxy) {
			this.proxy = proxy;
			this.journal = journal;
			this.locks = locks;
		}

		@Scheduled(fixedDelay = 10)
		void flush() {
			// A new owner passes through the lock once, on another thread
			await().pollInSameThread().until(() -> this.locks.held() == 0);
			this.journal.add(this.step.get() + " without lock");
		}

		@Override
		public void start() {
			this.step.set("start");
			this.proxy.getObject().flush();
			this.step.set("run");
		}

		@Override
		public void stop() {
			this.step.set("stop");
			this.proxy.getObject().flush();
		}

		@Override
		public boolean isRunning() {
			return this.step.get().equals("run");
		}

	}

}
