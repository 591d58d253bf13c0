package io.clusterboot.system;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.NodeId;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.topics.TopicGapEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Publishes numbered messages from the moment at which its node begins to join until it
 * begins to leave, and records what it publishes and receives for {@link Announcements}.
 */
abstract class Announcer implements SmartLifecycle {

	/** The property with the file to which all processes append. */
	static final String FILE = "announcements.file";

	static final long PROCESS = ProcessHandle.current().pid();

	/** Starts after the node has begun to join, and stops before its topics do. */
	private static final int PHASE = Integer.MAX_VALUE - 1519;

	private static final long INTERVAL_MILLIS = 200;

	private static final int BATCH = 5;

	private static final int LAST_BATCH = 1000;

	private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

	private final String topic;

	private final Cluster cluster;

	private final LineAppender file;

	private volatile @Nullable ScheduledFuture<?> task;

	private @Nullable NodeId self;

	private long next;

	Announcer(String topic, Cluster cluster, Environment environment) throws IOException {
		this.topic = topic;
		this.cluster = cluster;
		this.file = new LineAppender(environment.getRequiredProperty(FILE));
	}

	abstract void publish(long number);

	void onReady() {
		record("ready");
	}

	void onReceived(long publisher, long number) {
		record("received " + publisher + " " + number);
	}

	public void onGap(TopicGapEvent gap) {
		if (gap.topic().equals(this.topic)) {
			record("gap " + text(gap.publisher()));
		}
	}

	@Override
	public void start() {
		publishBatch(0);
		this.task = this.executor.scheduleWithFixedDelay(() -> publishBatch(BATCH), 0, INTERVAL_MILLIS,
				TimeUnit.MILLISECONDS);
	}

	@Override
	public void stop() {
		this.task.cancel(false);
		this.task = null;
		CompletableFuture.runAsync(() -> publishBatch(LAST_BATCH), this.executor).join();
		this.executor.shutdown();
	}

	private void publishBatch(int size) {
		NodeId id = this.cluster.state().self();
		if (!id.equals(this.self)) {
			this.self = id;
			record("is " + text(id));
		}
		try {
			for (int i = 0; i < size; i++) {
				publish(this.next);
				this.next++;
			}
		}
		catch (RuntimeException ex) {
			boolean hasLeft = ex instanceof UndeliveredException refusal
					&& refusal.reason() == UndeliveredException.Reason.STOPPED;
			record(hasLeft ? "refused" : "failed " + ex.getClass().getName());
		}
		record("next " + this.next);
	}

	private void record(String line) {
		this.file.append(this.topic + " " + line);
	}

	private static String text(NodeId id) {
		return id.address() + "#" + id.incarnation();
	}

	@Override
	public boolean isRunning() {
		return this.task != null;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
