package io.clusterboot.benchmarks.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.clusterboot.benchmarks.local.FreePorts;

/**
 * The nodes that run in this JVM, by port. The first one is the seed node. Not
 * thread-safe.
 */
final class LocalNodes implements AutoCloseable {

	private static final long POLL_MILLIS = 2;

	private final MeasuredSystem system;

	private final Profile profile;

	private final List<Integer> ports;

	private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();

	private final Collection<Throwable> failures = Collections.synchronizedList(new ArrayList<>());

	LocalNodes(MeasuredSystem system, Profile profile, int size) {
		this.system = system;
		this.profile = profile;
		this.ports = FreePorts.find(size);
	}

	/**
	 * Starts all nodes at the same time, each in its own thread.
	 * @return the start time, from {@link System#nanoTime()}
	 * @throws InterruptedException if the thread is interrupted
	 */
	long start() throws InterruptedException {
		CountDownLatch ready = new CountDownLatch(this.ports.size());
		CountDownLatch go = new CountDownLatch(1);
		for (int port : this.ports) {
			Thread thread = new Thread(() -> {
				ready.countDown();
				try {
					go.await();
					this.nodes.put(port, this.system.start(port, seedPort(), this.profile));
				}
				catch (InterruptedException | RuntimeException ex) {
					this.failures.add(ex);
				}
			}, "start-" + port);
			thread.setDaemon(true);
			thread.start();
		}
		ready.await();
		long now = System.nanoTime();
		go.countDown();
		return now;
	}

	/**
	 * Waits until each node has met a condition once.
	 * @param from the start time, from {@link System#nanoTime()}
	 * @param limit the timeout
	 * @param condition the condition
	 * @return the milliseconds until the last node met the condition, or empty after the
	 * timeout
	 * @throws InterruptedException if the thread is interrupted
	 */
	OptionalLong await(long from, Duration limit, Predicate<Node> condition) throws InterruptedException {
		List<Integer> pending = new ArrayList<>(this.ports);
		while (System.nanoTime() - from < limit.toNanos()) {
			if (!this.failures.isEmpty()) {
				throw new IllegalStateException(this.system + " did not start", this.failures.iterator().next());
			}
			for (Iterator<Integer> ports = pending.iterator(); ports.hasNext();) {
				Node node = this.nodes.get(ports.next());
				if (node == null || !condition.test(node)) {
					break;
				}
				ports.remove();
			}
			if (pending.isEmpty()) {
				return OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - from));
			}
			Thread.sleep(POLL_MILLIS);
		}
		return OptionalLong.empty();
	}

	/**
	 * Removes the last node from this list, so that later conditions ignore it.
	 * @return the removed node
	 */
	Node takeLast() {
		int port = this.ports.remove(this.ports.size() - 1);
		Node node = this.nodes.remove(port);
		if (node == null) {
			throw new IllegalStateException("The node at port " + port + " has not started");
		}
		return node;
	}

	int seedPort() {
		return this.ports.get(0);
	}

	int lastPort() {
		return this.ports.get(this.ports.size() - 1);
	}

	Node seed() {
		Node node = this.nodes.get(seedPort());
		if (node == null) {
			throw new IllegalStateException("The seed has not started");
		}
		return node;
	}

	/**
	 * Returns the number of nodes that meet a condition now.
	 * @param condition the condition
	 * @return the number
	 */
	long count(Predicate<Node> condition) {
		return this.nodes.values().stream().filter(condition).count();
	}

	/**
	 * Returns the number of suspicions that all nodes have reported since their start.
	 * @return the number
	 */
	long suspicions() {
		return this.nodes.values().stream().mapToLong(Node::suspicions).sum();
	}

	@Override
	public void close() {
		this.nodes.values().parallelStream().forEach(Node::close);
	}

}
