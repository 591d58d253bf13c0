package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of nodes that run the real protocol in one thread under virtual time,
 * connected by a {@link SimulatedNetwork}. The seed reproduces a run exactly. Not
 * thread-safe, but several clusters may run in parallel.
 */
public final class SimulatedCluster {

	private static final String LOOPBACK_HOST = "127.0.0.1";

	private static final int FIRST_LOOPBACK_PORT = 10_000;

	private final Setup setup;

	private final VirtualTimeScheduler timeline = new VirtualTimeScheduler();

	private final SplittableRandom random;

	private final SimulatedNetwork network;

	private final SharedValues sharedValues = new SharedValues();

	private final SimulatedLeases leases = new SimulatedLeases(this);

	private final SimulationListeners listeners = new SimulationListeners();

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private long events;

	private long changes;

	private int timeoutFactor = 1;

	/**
	 * Creates a cluster whose nodes are not started yet.
	 * @param setup the configuration
	 */
	public SimulatedCluster(Setup setup) {
		this.setup = setup;
		this.random = new SplittableRandom(setup.seed());
		this.network = new SimulatedNetwork(this, this.random.split(), setup.wire());
		Processor.Model model = setup.processor();
		Processor processor = null;
		for (ClusterSettings settings : setup.nodes()) {
			if (model != null && this.nodes.size() % model.sharedBy() == 0) {
				processor = new Processor(this, model, this.random.split());
			}
			this.nodes.add(new SimulatedNode(this, this.nodes.size(), settings, processor, this.random.split()));
		}
	}

	/**
	 * Returns the address of a node.
	 * @param index the index of the node, starting at 0
	 * @return {@code n00000:7946} and so on
	 */
	public static NodeAddress address(int index) {
		// addresses are compared all the time, which is faster with identical strings
		return new NodeAddress(String.format("n%05d", index).intern(), 7946);
	}

	/**
	 * Returns the address of a node in a cluster that runs on one machine.
	 * @param index the index of the node, starting at 0
	 * @return {@code 127.0.0.1:10000} and so on
	 */
	public static NodeAddress loopbackAddress(int index) {
		return new NodeAddress(LOOPBACK_HOST, FIRST_LOOPBACK_PORT + index);
	}

	/**
	 * Returns the index of a node.
	 * @param address the address
	 * @return the index, starting at 0
	 */
	public static int indexOf(NodeAddress address) {
		if (LOOPBACK_HOST.equals(address.host())) {
			return address.port() - FIRST_LOOPBACK_PORT;
		}
		return Integer.parseInt(address.host(), 1, address.host().length(), 10);
	}

	/**
	 * Returns the configuration.
	 * @return the configuration
	 */
	public Setup setup() {
		return this.setup;
	}

	/**
	 * Returns by how much the nodes may stretch their waits.
	 * @return the highest timeout factor that a process has had
	 */
	public int timeoutFactor() {
		return this.timeoutFactor;
	}

	void onStarting(SimulatedNode node) {
		this.timeoutFactor = Math.max(this.timeoutFactor, node.settings().timeoutFactor());
	}

	/**
	 * Adds a listener. Must be called before a node starts.
	 * @param listener the listener
	 */
	public void listen(SimulationListener listener) {
		this.listeners.add(listener);
	}

	SimulationListeners listeners() {
		return this.listeners;
	}

	SimulatedLeases leases() {
		return this.leases;
	}

	SharedValues sharedValues() {
		return this.sharedValues;
	}

	/**
	 * Returns the network between the nodes.
	 * @return the network
	 */
	public SimulatedNetwork network() {
		return this.network;
	}

	/**
	 * Returns the virtual time.
	 * @return the ms since the start of the run
	 */
	public long now() {
		return this.timeline.now();
	}

	/**
	 * Returns the number of inputs that the nodes have handled.
	 * @return the number of inputs
	 */
	public long events() {
		return this.events;
	}

	/**
	 * Returns a node.
	 * @param index the index, starting at 0
	 * @return the node
	 */
	public SimulatedNode node(int index) {
		return this.nodes.get(index);
	}

	/**
	 * Returns all nodes, running or not.
	 * @return the nodes by index
	 */
	public List<SimulatedNode> nodes() {
		return List.copyOf(this.nodes);
	}

	/**
	 * Returns a range of nodes.
	 * @param from the first index
	 * @param to the index after the last one
	 * @return the nodes by index
	 */
	public List<SimulatedNode> nodes(int from, int to) {
		return List.copyOf(this.nodes.subList(from, to));
	}

	/**
	 * Returns all nodes except some.
	 * @param excluded the nodes to leave out
	 * @return the other nodes by index
	 */
	public List<SimulatedNode> without(SimulatedNode... excluded) {
		List<SimulatedNode> rest = new ArrayList<>(this.nodes);
		rest.removeAll(List.of(excluded));
		return rest;
	}

	/**
	 * Returns the node at an address.
	 * @param address the address
	 * @return the node, or null if there is none
	 */
	@Nullable SimulatedNode at(NodeAddress address) {
		int index = (address.host().startsWith("n") || LOOPBACK_HOST.equals(address.host())) ? indexOf(address) : -1;
		return (index >= 0 && index < this.nodes.size()) ? this.nodes.get(index) : null;
	}

	/**
	 * Starts all nodes at once.
	 * @return this cluster
	 */
	public SimulatedCluster startAll() {
		this.nodes.forEach(SimulatedNode::start);
		return this;
	}

	/**
	 * Starts each node at a random time.
	 * @param millis the period in virtual ms
	 * @return this cluster
	 */
	public SimulatedCluster startAllWithin(long millis) {
		for (SimulatedNode node : this.nodes) {
			after((millis > 0) ? this.random.nextLong(millis) : 0, node::start);
		}
		return this;
	}

	/**
	 * Schedules an action.
	 * @param time the virtual time in ms; an action in the past runs now
	 * @param action the action
	 */
	public void at(long time, Runnable action) {
		this.timeline.at(time, action);
	}

	void after(long delay, Runnable action) {
		this.timeline.at(this.timeline.now() + Math.max(0, delay), action);
	}

	void handled() {
		this.events++;
	}

	void changed() {
		this.changes++;
	}

	/**
	 * Notifies the listeners of a disturbance.
	 * @param what a description of the disturbance
	 */
	public void reportDisturbance(String what) {
		this.listeners.forEach((listener) -> listener.onDisturbance(what));
	}

	/**
	 * Runs the cluster for a time.
	 * @param millis the time in virtual ms
	 */
	public void runFor(long millis) {
		long end = now() + millis;
		boolean more = true;
		while (more) {
			more = this.timeline.step(end);
		}
	}

	/**
	 * Runs the cluster until a condition is met. The condition is checked whenever the
	 * state of a node may have changed.
	 * @param what a description of the condition
	 * @param limit the timeout in virtual ms
	 * @param condition the condition
	 * @return the time that it took, in virtual ms
	 * @throws IllegalStateException if the condition is not met within the limit
	 */
	public long runUntil(String what, long limit, BooleanSupplier condition) {
		long start = now();
		long looked = -1;
		while (looked == this.changes || !condition.getAsBoolean()) {
			looked = this.changes;
			if (!this.timeline.step(start + limit)) {
				if (condition.getAsBoolean()) {
					break;
				}
				throw new IllegalStateException("After " + limit + " ms, this condition is not met: " + what + " (seed "
						+ this.setup.seed() + ")\n" + this);
			}
		}
		return now() - start;
	}

	/**
	 * Returns whether the nodes form one cluster without other members.
	 * @param expected the nodes
	 * @return true if all of them run, list each other as UP and reachable, and agree
	 */
	public boolean agreedOn(Collection<SimulatedNode> expected) {
		return ClusterAgreement.among(expected);
	}

	/**
	 * Returns whether all nodes form one cluster.
	 * @return the same as {@link #agreedOn} with all nodes
	 */
	public boolean agreedOnAll() {
		return agreedOn(this.nodes);
	}

	@Override
	public String toString() {
		StringBuilder text = new StringBuilder("at " + now() + ":\n");
		this.nodes.stream().limit(20).forEach((node) -> text.append("  ").append(node).append('\n'));
		return text.toString();
	}

}
