package io.clusterboot.spring.autoconfigure.integration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.spring.integration.OwnedRoles;
import io.clusterboot.internal.spring.integration.RoleLeadership;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.testsupport.Patience;
import org.aopalliance.intercept.MethodInterceptor;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.context.ApplicationContextException;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.integration.channel.ExecutorChannel;
import org.springframework.integration.channel.PartitionedChannel;
import org.springframework.integration.channel.PublishSubscribeChannel;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.IntegrationFlowBuilder;
import org.springframework.integration.dsl.MessageChannels;
import org.springframework.integration.dsl.PollerSpec;
import org.springframework.integration.dsl.Pollers;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;
import org.springframework.integration.leader.event.LeaderEventPublisher;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessagingException;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link RoleLeadership} with real endpoints. The test plays the leader.
 */
@Tag("slow")
class RoleLeadershipTests {

	private static final String ROLE = "importer";

	private static final String KEY = "role:importer";

	private static final Executor THREADS = new SimpleAsyncTaskExecutor();

	private static final Executor LATE = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	private final Map<String, Claim> claims = new ConcurrentHashMap<>();

	private final AtomicInteger polls = new AtomicInteger();

	private final CountDownLatch working = new CountDownLatch(1);

	private final CountDownLatch interrupted = new CountDownLatch(1);

	private final Semaphore mayEnd = new Semaphore(0);

	private final ExecutorService oneThread = Executors.newSingleThreadExecutor();

	private Duration timeout = Duration.ofMinutes(1);

	private Duration startTimeout = Duration.ofMinutes(1);

	@AfterEach
	void close() {
		endWork();
		this.context.close();
		this.oneThread.shutdown();
	}

	@ParameterizedTest
	@EnumSource
	void keepsTheRoleUntilItsWorkHasEnded(Flow flow) throws Exception {
		Claim claim = startWork(flow);
		CompletableFuture<Void> released = claim.revoke();
		assertNotDone(released);
		assertThat(this.interrupted.getCount()).as("not interrupted").isOne();
		endWork();
		released.get(10, TimeUnit.SECONDS);
		assertThat(controller().noEndpointsRunning(ROLE)).isTrue();
		assertNoPolls();
	}

	@ParameterizedTest
	@EnumSource
	void interruptsWorkIfTheLeaseIsLost(Flow flow) throws Exception {
		Claim claim = startWork(flow);
		claim.owner = false;
		assertInterruptsAndWaits(claim.revoke());
	}

	@Test
	void interruptsWorkIfTheLeaseIsLostDuringTheHandOver() throws Exception {
		Claim claim = startWork(Flow.POLLER_WITH_EXECUTOR);
		CompletableFuture<Void> released = claim.revoke();
		assertNotDone(released);
		claim.revoking.get(10, TimeUnit.SECONDS).interrupt();
		assertInterruptsAndWaits(released);
	}

	@Test
	void interruptsWorkAfterTheTimeout() throws Exception {
		this.timeout = Duration.ofMillis(10);
		assertInterruptsAndWaits(startWork(Flow.POLLER_WITH_EXECUTOR).revoke());
	}

	@Test
	void doesNotPollWhileTheLeaderIsSilent() throws Exception {
		Claim claim = startWork(Flow.POLLER);
		claim.owner = false;
		endWork();
		assertNoPolls();
		claim.owner = true;
		awaitPoll();
	}

	@Test
	void keepsTheAdviceOfAPollerAndWaitsForIt() throws Exception {
		MethodInterceptor commit = (poll) -> {
			Object message = poll.proceed();
			work();
			return message;
		};
		start(source(Pollers.fixedDelay(5).advice(commit)).nullChannel());
		Claim claim = grant();
		assertThat(this.working.await(10, TimeUnit.SECONDS)).isTrue();
		assertNotDone(claim.revoke());
	}

	@Test
	void endpointsWithAutoStartupWaitForTheRole() throws Exception {
		start(flow(Flow.CONSUMER_WITH_EXECUTOR));
		assertThat(controller().noEndpointsRunning(ROLE)).isTrue();
		assertThat(this.polls).hasValue(0);
		grant();
		assertThat(controller().allEndpointsRunning(ROLE)).isTrue();
	}

	@Test
	void explicitStartLetsNoPollerWork() {
		// It gives the poller time, before the last phase stops it.
		this.context.registerBean("slowStart", SmartLifecycle.class, () -> new Component(false) {

			@Override
			public void start() {
				assertNoPolls();
			}

		});
		start(flow(Flow.POLLER));
		this.context.start();
		assertThat(controller().noEndpointsRunning(ROLE)).isTrue();
		assertThat(this.polls).hasValue(0);
	}

	@Test
	void explicitStartFailsIfARoleHasAnEndpointWithoutPolls() {
		start(flow(Flow.CONSUMER_WITH_EXECUTOR));
		assertThatExceptionOfType(ApplicationContextException.class).isThrownBy(this.context::start)
			.havingRootCause()
			.withMessageContainingAll("[handler] of the role 'importer'", "context.restart()");
		assertThat(controller().noEndpointsRunning(ROLE)).isTrue();
	}

	@Test
	void startFailsIfAnotherComponentOfARoleStartsAutomatically() {
		addToRole(new Component(true));
		assertThatExceptionOfType(ApplicationContextException.class).isThrownBy(() -> start(flow(Flow.POLLER)))
			.havingRootCause()
			.withMessageContaining("of the role 'importer' would run on each member");
	}

	@Test
	void claimsTheRoleAgainWhenWorkOutlastsAPause() throws Exception {
		this.timeout = Duration.ofMillis(10);
		Claim first = startWork(Flow.POLLER_WITH_EXECUTOR);
		this.context.pause();
		this.context.restart();
		assertThat(this.claims).containsEntry(KEY, first);
		endWork();
		await(() -> this.claims.getOrDefault(KEY, first) != first);
		grant();
		awaitPoll();
	}

	@Test
	void grantFailsWithTheCauseIfAnEndpointCannotStart() {
		startWithAdapter(() -> {
			throw new IllegalStateException("no broker");
		});
		assertThatIllegalStateException().isThrownBy(this::grant).withMessage("no broker");
		assertThat(controller().noEndpointsRunning(ROLE)).isTrue();
	}

	@Test
	void grantFailsAgainIfAnErrorHasLeftAnEndpointUnableToStart() {
		startWithAdapter(() -> {
			throw new NoClassDefFoundError("Broker");
		});
		assertThatExceptionOfType(NoClassDefFoundError.class).isThrownBy(this::grant);
		assertThatIllegalStateException().isThrownBy(this::grant).withMessageContaining("'adapter'");
	}

	@Test
	void grantWaitsForAnAsynchronousMulticaster() throws Exception {
		publishEventsLate();
		start(source(Pollers.fixedDelay(5)).nullChannel());
		grant();
		assertThat(controller().allEndpointsRunning(ROLE)).isTrue();
	}

	@Test
	void grantFailsIfAnEndpointCannotStartOnAnotherThread() {
		this.startTimeout = Duration.ofMillis(200);
		publishEventsLate();
		startWithAdapter(() -> {
			throw new IllegalStateException("no broker");
		});
		assertThatIllegalStateException().isThrownBy(this::grant).withMessageContaining("adapter");
	}

	@Test
	void grantWaitsForAComponentThatRunsLate() throws Exception {
		addToRole(new Component(false) {

			@Override
			public void start() {
				LATE.execute(super::start);
			}

		});
		start(source(Pollers.fixedDelay(5)).nullChannel());
		grant();
		assertThat(controller().allEndpointsRunning(ROLE)).isTrue();
	}

	@Test
	void revocationFailsUntilEachComponentHasStopped() throws Exception {
		AtomicBoolean stuck = new AtomicBoolean(true);
		addToRole(new Component(false) {

			@Override
			public void stop() {
				Assert.state(!stuck.get(), "no broker");
				super.stop();
			}

		});
		start(source(Pollers.fixedDelay(5)).nullChannel());
		Claim claim = grant();
		assertThat(claim.revoke()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("did not stop");
		stuck.set(false);
		assertThat(claim.revoke()).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void grantFailsIfAnotherComponentCannotStart() {
		this.startTimeout = Duration.ofMillis(10);
		addToRole(new Component(false) {

			@Override
			public void start() {
				throw new IllegalStateException("no broker");
			}

		});
		start(source(Pollers.fixedDelay(5)).nullChannel());
		assertThatIllegalStateException().isThrownBy(this::grant).withMessageContaining("of the role 'importer'");
		assertThat(controller().noEndpointsRunning(ROLE)).isTrue();
	}

	@ParameterizedTest
	@EnumSource
	void handlesQueuedMessagesBeforeTheHandOver(Queue queue) throws Exception {
		AtomicInteger handled = new AtomicInteger();
		start(IntegrationFlow
			.fromSupplier(this::nextOfFive, (endpoint) -> endpoint.role(ROLE).poller(Pollers.fixedDelay(1)))
			.channel(channel(queue))
			.handle(Integer.class, (payload, headers) -> {
				work();
				return payload;
			}, (endpoint) -> endpoint.role(ROLE))
			.channel(MessageChannels.executor(LATE))
			.handle((message) -> {
				handled.incrementAndGet();
			}, (endpoint) -> endpoint.role(ROLE))
			.get());
		Claim claim = grant();
		await(() -> this.polls.get() > 5);
		CompletableFuture<Integer> released = claim.revoke().thenApply((done) -> handled.get());
		assertNotDone(released);
		endWork();
		assertThat(released.get(10, TimeUnit.SECONDS)).isEqualTo(5);
		assertThat(this.interrupted.getCount()).as("not interrupted").isOne();
	}

	@Test
	void stopsAMessageDrivenAdapterBeforeItWaitsForQueuedMessages() throws Exception {
		BlockingQueue<Runnable> queued = new LinkedBlockingQueue<>();
		MessageProducerSupport adapter = new MessageProducerSupport() {

			@Override
			protected void doStop() {
				sendMessage(new GenericMessage<>("last"));
			}

		};
		adapter.setRole(ROLE);
		endWork();
		start(IntegrationFlow.from(adapter)
			.channel(MessageChannels.executor(queued::add))
			.handle((message) -> work(), (endpoint) -> endpoint.role(ROLE))
			.get());
		CompletableFuture<Void> released = grant().revoke();
		assertNotDone(released);
		queued.take().run();
		released.get(10, TimeUnit.SECONDS);
		assertThat(this.working.getCount()).as("handled").isZero();
	}

	@Test
	void doesNotWaitForMessagesThatWereNeverQueued() throws Exception {
		start(IntegrationFlow.from(MessageChannels.publishSubscribe("direct"))
			.bridge((endpoint) -> endpoint.role(ROLE))
			.channel(MessageChannels.executor((task) -> {
				throw new RejectedExecutionException("full");
			}))
			.handle((message) -> work(), (endpoint) -> endpoint.role(ROLE))
			.get());
		Claim claim = grant();
		assertThatExceptionOfType(MessagingException.class).isThrownBy(() -> send("direct"));
		claim.revoke().get(10, TimeUnit.SECONDS);
	}

	@Test
	void doesNotWaitForAChannelThatOtherSendersKeepBusy() throws Exception {
		BlockingQueue<Runnable> queued = new LinkedBlockingQueue<>();
		CompletableFuture<Void> released = revokeWithQueuedMessage(queued::add);
		await(() -> {
			send("shared");
			queued.take().run();
			return released.isDone();
		});
	}

	@Test
	void waitsForADiscardedMessageUntilTheTimeoutAndThenForgetsIt() throws Exception {
		this.timeout = Duration.ofSeconds(1);
		revokeWithQueuedMessage((task) -> {
		}).get(10, TimeUnit.SECONDS);
		grant().revoke().get(900, TimeUnit.MILLISECONDS);
	}

	@Test
	void backsOffForTheInitiatorOfALockRegistry() {
		this.context.registerBean(LockRegistryLeaderInitiator.class,
				() -> new LockRegistryLeaderInitiator(new DefaultLockRegistry()));
		assertBacksOff();
	}

	@Test
	void backsOffForAnyBeanThatTakesAPublisherOfLeaderEvents() {
		this.context.registerBean(OtherInitiator.class, OtherInitiator::new);
		assertBacksOff();
	}

	@Test
	void backsOffForAPublisherOfLeaderEvents() {
		this.context.registerBean(LeaderEventPublisher.class, () -> new DefaultLeaderEventPublisher());
		assertBacksOff();
	}

	private void addToRole(Component component) {
		this.context.registerBean(Component.class, () -> {
			controller().addLifecycleToRole(ROLE, component);
			return component;
		});
	}

	private void publishEventsLate() {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster(
				this.context.getBeanFactory());
		multicaster.setTaskExecutor(LATE);
		this.context.getBeanFactory().registerSingleton("applicationEventMulticaster", multicaster);
	}

	private void startWithAdapter(Runnable onStart) {
		MessageProducerSupport adapter = new MessageProducerSupport() {

			@Override
			protected void doStart() {
				onStart.run();
			}

		};
		adapter.setRole(ROLE);
		adapter.setOutputChannelName("nullChannel");
		this.context.registerBean("adapter", MessageProducerSupport.class, () -> adapter);
		start(source(Pollers.fixedDelay(5)).nullChannel());
	}

	private CompletableFuture<Void> revokeWithQueuedMessage(Executor executor) throws Exception {
		endWork();
		start(IntegrationFlow.from(MessageChannels.executor("shared", executor))
			.handle((message) -> work(), (endpoint) -> endpoint.role(ROLE))
			.get());
		Claim claim = grant();
		send("shared");
		CompletableFuture<Void> released = claim.revoke();
		assertNotDone(released);
		return released;
	}

	private void send(String channel) {
		this.context.getBean(channel, MessageChannel.class).send(new GenericMessage<>("file"));
	}

	private @Nullable Integer nextOfFive() {
		int next = this.polls.incrementAndGet();
		return (next <= 5) ? next : null;
	}

	private MessageChannel channel(Queue queue) {
		return switch (queue) {
			case EXECUTOR -> new ExecutorChannel(this.oneThread);
			case PUBLISH_SUBSCRIBE -> new PublishSubscribeChannel(this.oneThread);
			case PARTITIONED -> {
				PartitionedChannel channel = new PartitionedChannel(1, (message) -> 0);
				channel.setWorkerQueueSize(5);
				yield channel;
			}
		};
	}

	private void assertBacksOff() {
		start(flow(Flow.POLLER));
		assertThat(this.claims).isEmpty();
		endWork();
		awaitPoll();
	}

	private void assertInterruptsAndWaits(CompletableFuture<Void> released) throws Exception {
		assertThat(this.interrupted.await(10, TimeUnit.SECONDS)).as("interrupted").isTrue();
		assertNotDone(released);
		endWork();
		released.get(10, TimeUnit.SECONDS);
	}

	private static void assertNotDone(CompletableFuture<?> released) {
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> released.get(100, TimeUnit.MILLISECONDS));
	}

	private void assertNoPolls() {
		int before = this.polls.get();
		Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.during(Duration.ofMillis(50))
			.until(() -> this.polls.get() == before);
	}

	private void awaitPoll() {
		int before = this.polls.get();
		await(() -> this.polls.get() > before);
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).until(condition);
	}

	private Claim startWork(Flow flow) throws Exception {
		start(flow(flow));
		Claim claim = grant();
		assertThat(this.working.await(10, TimeUnit.SECONDS)).as("working").isTrue();
		return claim;
	}

	private Claim grant() throws Exception {
		Claim claim = this.claims.get(KEY);
		claim.grant();
		return claim;
	}

	private IntegrationFlow flow(Flow flow) {
		PollerSpec poller = Pollers.fixedDelay(5);
		return switch (flow) {
			case POLLER -> source(poller).handle((message) -> work()).get();
			case ENDLESS_POLLER -> source(poller.maxMessagesPerPoll(-1)).handle((message) -> work()).get();
			case POLLER_WITH_EXECUTOR -> source(poller.taskExecutor(THREADS)).handle((message) -> work()).get();
			case CONSUMER_WITH_EXECUTOR -> source(poller).channel(MessageChannels.executor(THREADS))
				.handle((message) -> work(), (endpoint) -> endpoint.id("handler").role(ROLE))
				.get();
		};
	}

	private IntegrationFlowBuilder source(PollerSpec poller) {
		Supplier<Integer> next = this.polls::incrementAndGet;
		return IntegrationFlow.fromSupplier(next, (endpoint) -> endpoint.role(ROLE).poller(poller));
	}

	/** Notices an interruption, but ends only when the test lets it. */
	private void work() {
		this.working.countDown();
		while (true) {
			try {
				this.mayEnd.acquire();
				this.mayEnd.release();
				return;
			}
			catch (InterruptedException ex) {
				this.interrupted.countDown();
			}
		}
	}

	private void endWork() {
		this.mayEnd.release();
	}

	private SmartLifecycleRoleController controller() {
		return this.context.getBean(SmartLifecycleRoleController.class);
	}

	private void start(IntegrationFlow flow) {
		Leader leader = new Leader();
		OwnedRoles roles = new OwnedRoles(this.context, leader, this.timeout, this.startTimeout);
		this.context.register(Integration.class);
		this.context.registerBean("flow", IntegrationFlow.class, () -> flow);
		this.context.registerBean(OwnedRoles.class, () -> roles);
		this.context.registerBean(RoleLeadership.class,
				() -> new RoleLeadership(roles, leader, (key) -> false, this.timeout));
		this.context.registerBean("guard", SmartLifecycle.class, roles::guard);
		this.context.registerBean("check", SmartLifecycle.class, roles::explicitStartCheck);
		this.context.refresh();
	}

	enum Queue {

		EXECUTOR, PUBLISH_SUBSCRIBE, PARTITIONED

	}

	enum Flow {

		POLLER, ENDLESS_POLLER, POLLER_WITH_EXECUTOR, CONSUMER_WITH_EXECUTOR

	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class Integration {

	}

	static class Component implements SmartLifecycle {

		private final boolean autoStartup;

		private final AtomicBoolean running = new AtomicBoolean();

		Component(boolean autoStartup) {
			this.autoStartup = autoStartup;
		}

		@Override
		public void start() {
			this.running.set(true);
		}

		@Override
		public void stop() {
			this.running.set(false);
		}

		@Override
		public boolean isRunning() {
			return this.running.get();
		}

		@Override
		public boolean isAutoStartup() {
			return this.autoStartup;
		}

		@Override
		public int getPhase() {
			return DEFAULT_PHASE - 1;
		}

	}

	static class OtherInitiator extends Component {

		OtherInitiator() {
			super(true);
		}

		public void setLeaderEventPublisher(LeaderEventPublisher publisher) {
			// only its signature matters
		}

	}

	private final class Leader implements Ownership {

		@Override
		public KeyClaim claim(String key, KeyOwner owner) {
			Claim claim = new Claim(key, owner);
			assertThat(RoleLeadershipTests.this.claims.putIfAbsent(key, claim)).as("former claim").isNull();
			return claim;
		}

		@Override
		public CompletableFuture<List<OwnedKey>> owners() {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletableFuture<Void> move(String key, @Nullable NodeAddress member) {
			throw new UnsupportedOperationException();
		}

	}

	private final class Claim implements KeyClaim {

		private final String key;

		private final KeyOwner role;

		private final CompletableFuture<Thread> revoking = new CompletableFuture<>();

		private volatile boolean owner;

		private volatile boolean granted;

		private Claim(String key, KeyOwner role) {
			this.key = key;
			this.role = role;
		}

		void grant() throws Exception {
			this.granted = true;
			this.owner = true;
			try {
				this.role.onGranted(this);
			}
			catch (Exception | Error ex) {
				this.role.onRevoked(this);
				throw ex;
			}
		}

		CompletableFuture<Void> revoke() {
			this.granted = false;
			return new SimpleAsyncTaskExecutor().submitCompletable(() -> {
				this.revoking.complete(Thread.currentThread());
				this.role.onRevoked(this);
				return null;
			});
		}

		@Override
		public void close() {
			if (this.granted) {
				revoke().join();
			}
			RoleLeadershipTests.this.claims.remove(this.key);
		}

		@Override
		public String key() {
			return this.key;
		}

		@Override
		public boolean isOwner() {
			return this.owner;
		}

		@Override
		public long token() {
			return 1;
		}

		@Override
		public String checkpoint() {
			return "";
		}

		@Override
		public boolean isHandedOver() {
			return true;
		}

		@Override
		public boolean saveCheckpoint(String text) {
			throw new UnsupportedOperationException();
		}

	}

}
