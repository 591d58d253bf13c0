package io.clusterboot.simulator.buckets;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Status;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import io.clusterboot.internal.bucket4j.protocol.BucketRules;
import io.clusterboot.simulator.cluster.SimulatedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process with rate limits, whose bucket is only the time at which it is full again. It
 * checks throughout that it admits each limit at most once, and that no request waits.
 */
final class BucketProcess implements BucketProtocol.Output, BucketRules {

	static final int CAPACITY = 5;

	/** The time in which a bucket earns one token, longer than most tests. */
	static final long REFILL_MS = 600_000;

	/** A command with this key fails. */
	static final String BAD = "bad";

	final SimulatedNode node;

	final BucketProtocol protocol;

	final List<Served> served = new ArrayList<>();

	final List<Status> answers = new ArrayList<>();

	/** The requests of this process that have not ended. */
	int open;

	/** The requests that took more than 100 ms. */
	int slow;

	Boolean handedOver;

	private final BucketSimulation simulation;

	private final long process;

	private final Deque<Runnable> waitingInput = new ArrayDeque<>();

	/** The buckets as they would be if this process never forgot or received one. */
	private final Map<String, Long> shadow = new HashMap<>();

	private long resumedAt;

	private Runnable leave;

	BucketProcess(SimulatedNode node, BucketSimulation simulation) {
		this.node = node;
		this.simulation = simulation;
		this.process = node.process();
		this.protocol = new BucketProtocol("shop", simulation.maxBytes, this, this);
		node.setBeforeLeaving((action) -> input(() -> {
			this.leave = action;
			this.protocol.leave();
		}));
		after(simulation.random.nextInt(BucketProtocol.TICK_MS), this::tick);
	}

	private void tick() {
		this.protocol.onTick();
		assertThat(this.protocol.bytes()).isLessThanOrEqualTo(2 * this.simulation.maxBytes);
		after(BucketProtocol.TICK_MS, this::tick);
	}

	void request(String key) {
		long began = now();
		this.open++;
		// as Bucket4j needs two commands for a new bucket
		this.protocol.run(key, new byte[0], (read) -> after(0, () -> consume(key, began)));
	}

	private void consume(String key, long began) {
		this.protocol.run(key, key.getBytes(StandardCharsets.UTF_8), (answer) -> {
			this.open--;
			long waited = now() - Math.max(began, this.resumedAt);
			assertThat(waited).as("time of a request").isLessThanOrEqualTo(this.simulation.maxWaitMs);
			this.slow += (waited > 100) ? 1 : 0;
			this.answers.add(answer.status());
			if (answer.status() == Status.DONE) {
				this.simulation.admitted.merge(key, (int) answer.result()[0], Integer::sum);
			}
		});
	}

	void remove(String key) {
		this.simulation.processes.forEach((any) -> any.shadow.remove(key));
		this.simulation.admitted.remove(key);
		this.protocol.remove(key, (answer) -> this.answers.add(answer.status()));
	}

	@Override
	public long now() {
		return this.simulation.cluster.now();
	}

	@Override
	public byte[] run(byte[] command, Copy bucket, Consumer<Copy> write) {
		String key = new String(command, StandardCharsets.UTF_8);
		if (key.isEmpty()) {
			return command;
		}
		if (key.equals(BAD)) {
			throw new IllegalStateException("a bad command");
		}
		long fullAt = Math.max((bucket != null) ? bucket.fullAt() : 0, now()) + REFILL_MS;
		if (fullAt - now() > CAPACITY * REFILL_MS) {
			return new byte[] { 0 };
		}
		write.accept(new Copy(new byte[0], fullAt));
		// a new bucket may still be refused for lack of room
		if (bucket != null || this.protocol.bytes() < this.simulation.maxBytes - 300) {
			long own = Math.max(this.shadow.getOrDefault(key, 0L), now()) + REFILL_MS;
			this.shadow.put(key, own);
			assertThat(own - now()).as("tokens that one process admits").isLessThanOrEqualTo(CAPACITY * REFILL_MS);
		}
		return new byte[] { 1 };
	}

	@Override
	public byte[] runWithoutTokens(byte[] command, Copy model) {
		return new byte[] { 0 };
	}

	@Override
	public boolean hasTokens(Copy copy) {
		return copy.fullAt() - now() <= (CAPACITY - 1) * REFILL_MS;
	}

	@Override
	public boolean isEmptier(Copy copy, Copy other) {
		return copy.fullAt() > other.fullAt();
	}

	private boolean isRunning() {
		return this.node.isRunning() && this.node.process() == this.process;
	}

	boolean isServing() {
		return isRunning() && !this.node.isPaused() && this.leave == null
				&& this.node.state()
					.selfMember()
					.filter((self) -> self.status() == MemberStatus.UP || self.status() == MemberStatus.WEAKLY_UP)
					.isPresent();
	}

	private void after(long millis, Runnable action) {
		this.simulation.cluster.at(now() + millis, () -> input(action));
	}

	private void input(Runnable action) {
		this.waitingInput.add(action);
		runInput();
	}

	void onResumed() {
		this.resumedAt = now();
		runInput();
	}

	private void runInput() {
		while (isRunning() && !this.node.isPaused() && !this.waitingInput.isEmpty()) {
			this.waitingInput.remove().run();
		}
	}

	void onState(ClusterState next) {
		input(() -> this.protocol.onState(next));
	}

	void onFrame(NodeId from, BucketFrame frame) {
		input(() -> {
			if (frame instanceof BucketFrame.Answer answer) {
				this.protocol.onAnswer(from, answer);
			}
			else {
				send(from, this.protocol.onRequest(frame));
			}
		});
	}

	@Override
	public void send(NodeId to, BucketFrame frame) {
		this.simulation.send(this.node, to, frame);
	}

	@Override
	public void announce(Map<String, String> metadata) {
		after(0, () -> this.node.putMetadata(metadata));
	}

	@Override
	public void onServed(Served by) {
		this.served.add(by);
	}

	@Override
	public void onSilent(NodeId host) {
		assertThat(host).isNotEqualTo(this.node.id());
	}

	@Override
	public void onFull() {
		assertThat(this.protocol.bytes()).isGreaterThan(this.simulation.maxBytes - 300);
	}

	@Override
	public void onLeft(boolean handedOver) {
		this.handedOver = handedOver;
		after(0, this.leave);
	}

}
