package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.MailboxLimits;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for how long calls wait while their hosts have no lease. */
class EntityCallerTests implements EntityNetwork {

	private final AtomicInteger redirects = new AtomicInteger();

	private final Notices notices = new Notices();

	private final Timer timer = new NodeServices(new Watchdog()).newTimer();

	private Executor executor = ForkJoinPool.commonPool();

	private boolean cutOff;

	@AfterEach
	void stop() {
		this.timer.close();
	}

	@Test
	void aCallInASplitFailsWithoutWaitingForItsTimeout() {
		this.cutOff = true;
		assertThat(callAfter(Integer.MAX_VALUE)).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("was not called: this member is on a side of a split that has no leader");
	}

	@Test
	void aCallInASplitStillReachesAHostThatHasALease() {
		this.cutOff = true;
		assertThat(callAfter(2)).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void aCallWaitsThroughAFailover() {
		assertThat(callAfter(10)).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void aRepeatedCallCompletesOutsideTheTimer() {
		CompletableFuture<Void> attached = new CompletableFuture<>();
		this.timer.execute(attached::join);
		CompletableFuture<String> thread = callAfter(3).thenApply((result) -> Thread.currentThread().getName());
		attached.complete(null);
		assertThat(thread).succeedsWithin(Patience.LIMIT).isNotIn("cluster-timer", "cluster-entities");
	}

	@Test
	void aLackOfThreadsDoesNotFailTheTimer() {
		this.executor = (task) -> {
			throw new OutOfMemoryError("unable to create native thread");
		};
		CompletableFuture<byte[]> call = callAfter(3);
		EntityNodes.await(() -> this.notices.count("entities.no-thread") == 1);
		assertThat(call).isNotDone();
	}

	private CompletableFuture<byte[]> callAfter(int redirects) {
		this.redirects.set(redirects);
		return new EntityCaller(this, new EntitySettings(Duration.ofHours(1), MailboxLimits.DEFAULT), this.executor,
				null, this.notices, this.timer)
			.call(new EntityCall(new EntityKey("Account", "a"), "run", new Arguments(List.of()), CallChain.NONE));
	}

	@Override
	public Hosts hosts(String type) {
		return Hosts.alone(new NodeId(new NodeAddress("host", 1), 1));
	}

	@Override
	public boolean isMember() {
		return true;
	}

	@Override
	public boolean isCutOff() {
		return this.cutOff;
	}

	@Override
	public void send(NodeId to, EntityCall call, Ticket ticket, Map<String, String> headers, long timeoutMs,
			Consumer<Reply> onReply) {
		onReply.accept((this.redirects.getAndDecrement() > 0) ? new Reply.Redirect(null) : new Reply.Value(null));
	}

	@Override
	public Runnable serve(EntityHost host) {
		throw new AssertionError("A caller hosts nothing");
	}

	@Override
	public void announce(NodeId to, String type, ShardAnnouncement announcement) {
		throw new AssertionError("A caller hosts nothing");
	}

	@Override
	public ShardLock claim(String name, Executor later, Runnable onChange) {
		throw new AssertionError("A caller hosts nothing");
	}

}
