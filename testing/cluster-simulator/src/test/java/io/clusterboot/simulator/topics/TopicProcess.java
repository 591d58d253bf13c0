package io.clusterboot.simulator.topics;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.publishing.StateDifference;
import io.clusterboot.internal.topics.protocol.Delivery;
import io.clusterboot.internal.topics.protocol.TopicFrame;
import io.clusterboot.internal.topics.protocol.TopicOutput;
import io.clusterboot.internal.topics.protocol.TopicProtocol;
import io.clusterboot.simulator.cluster.SimulatedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process that publishes numbered messages, and passes what it receives to a
 * {@link CheckingListener} for each topic.
 */
final class TopicProcess implements TopicOutput {

	final SimulatedNode node;

	final int number;

	final Map<String, CheckingListener> listeners = new TreeMap<>();

	/** The virtual time of each message that it has published, by topic. */
	final Map<String, List<Long>> published = new TreeMap<>();

	private final TopicSimulation simulation;

	private final SplittableRandom random;

	private final long process;

	private final Deque<Runnable> waitingInput = new ArrayDeque<>();

	private final Map<String, Long> busyUntil = new HashMap<>();

	private TopicProtocol protocol;

	private ClusterState state;

	private long alarmAt = Long.MAX_VALUE;

	int ticks;

	private Runnable leave = () -> {
	};

	TopicProcess(SimulatedNode node, TopicSimulation simulation, SplittableRandom random, int number) {
		this.node = node;
		this.simulation = simulation;
		this.random = random;
		this.number = number;
		this.process = node.process();
		TopicSimulation.TOPICS.forEach((topic) -> this.published.put(topic, new ArrayList<>()));
		if (simulation.withoutTopics.containsKey(node.index())) {
			return;
		}
		node.setBeforeLeaving((action) -> input(() -> {
			this.leave = action;
			this.protocol.finish(now());
		}));
		// before any other input, but after the node has its first incarnation
		this.waitingInput.add(this::start);
		after(0, () -> {
		});
	}

	private void start() {
		this.state = ClusterState.outside("simulation", this.node.id(), 0, List.of());
		this.protocol = new TopicProtocol(this.state, this.number, this.simulation.limits, this);
		this.protocol.start(now());
		for (String topic : TopicSimulation.TOPICS) {
			subscribe(topic);
			publish(topic);
		}
		if (this.simulation.eager) {
			this.protocol.stayEager(Integer.MAX_VALUE, now());
		}
	}

	private void subscribe(String topic) {
		this.listeners.put(topic, new CheckingListener(topic, this, this.simulation));
		this.protocol.subscribe(topic, true, now());
	}

	void resubscribe(String topic) {
		input(() -> {
			this.protocol.unsubscribe(topic, now());
			subscribe(topic);
		});
	}

	/** Begins a transaction that publishes after a time. */
	void commitAfter(String topic, long millis) {
		assertThat(this.protocol.reserve()).isTrue();
		after(millis, () -> {
			publishOne(topic, true);
			this.protocol.release(now());
		});
	}

	void blockListener(String topic, long millis) {
		this.busyUntil.merge(topic, this.simulation.cluster.now() + millis, Math::max);
	}

	private void tick() {
		this.ticks++;
		this.protocol.onTick(this.state, now());
		long retained = TopicSimulation.TOPICS.stream().mapToLong(this.protocol::retainedBytes).sum();
		assertThat(retained).isLessThanOrEqualTo(this.simulation.limits.totalBytes());
	}

	private void setAlarm() {
		long dueAt = this.protocol.dueAt();
		if (dueAt < this.alarmAt) {
			this.alarmAt = dueAt;
			after(Math.max(dueAt, now() + 1) - now(), () -> {
				if (this.alarmAt == dueAt) {
					this.alarmAt = Long.MAX_VALUE;
					tick();
				}
			});
		}
	}

	private void publish(String topic) {
		int burst = (this.random.nextInt(20) == 0) ? this.random.nextInt(100) : 1;
		// some publishers are silent, or mostly so
		burst = (!this.simulation.sparse || this.random.nextInt(1 + 100 * (this.number % 3)) == 1) ? burst : 0;
		for (int i = 0; i < burst && this.simulation.publishing; i++) {
			publishOne(topic, i == 0);
		}
		after(this.random.nextInt(400), () -> publish(topic));
	}

	void publishOnce(String topic) {
		input(() -> publishOne(topic, true));
	}

	private void publishOne(String topic, boolean afterPause) {
		List<Long> times = this.published.get(topic);
		if (this.protocol.publish(topic, ByteBuffer.allocate(Integer.BYTES).putInt(times.size()).array(), afterPause,
				now())) {
			times.add(this.simulation.cluster.now());
		}
	}

	long now() {
		return this.node.monotonicTime();
	}

	boolean isRunning() {
		return this.node.isRunning() && this.node.process() == this.process
				&& !this.simulation.withoutTopics.containsKey(this.node.index());
	}

	private void after(long millis, Runnable action) {
		this.simulation.cluster.at(this.simulation.cluster.now() + millis, () -> input(action));
	}

	private void input(Runnable action) {
		this.waitingInput.add(action);
		onResumed();
	}

	void onResumed() {
		while (isRunning() && !this.node.isPaused() && !this.waitingInput.isEmpty()) {
			this.waitingInput.remove().run();
			setAlarm();
		}
	}

	void onState(ClusterState published) {
		input(() -> {
			ClusterState next = this.simulation.asSeen(published);
			List<ClusterEvent> events = StateDifference.between(this.state, next);
			this.state = next;
			this.listeners.values().forEach((listener) -> listener.onState(next));
			events.forEach((event) -> this.protocol.onEvent(event, now()));
		});
	}

	ClusterState state() {
		return this.state;
	}

	void onFrame(NodeId from, TopicFrame frame) {
		input(() -> this.protocol.onFrame(from, frame, this.state, now()));
	}

	@Override
	public void send(NodeId to, TopicFrame frame) {
		this.simulation.send(this.node, to, frame);
	}

	@Override
	public void deliver(String topic, long subscription, Delivery delivery) {
		this.listeners.get(topic).onDelivery(delivery);
		if (delivery instanceof Delivery.Messages messages) {
			long time = this.simulation.cluster.now();
			long done = this.busyUntil.merge(topic, time + this.random.nextInt(3), Math::max);
			after(done - time, () -> this.protocol.onHandled(topic, subscription, messages, now()));
		}
	}

	@Override
	public void requestFlush() {
		after(TopicProtocol.FLUSH_DELAY_MS, () -> this.protocol.onFlush(now()));
	}

	@Override
	public void announce(Map<String, String> metadata) {
		after(this.random.nextInt(50), () -> this.node.putMetadata(metadata));
	}

	@Override
	public void onFinished() {
		after(0, () -> this.leave.run());
	}

	@Override
	public String toString() {
		return "process " + this.number + " of node " + this.node.index();
	}

}
