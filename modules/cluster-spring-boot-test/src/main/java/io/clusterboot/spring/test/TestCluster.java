package io.clusterboot.spring.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.Voter;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.entities.ActiveEntities;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import org.assertj.core.api.AssertProvider;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster of a test with {@link AutoConfigureTestCluster}. All members are seed
 * nodes. The application context of the test is the member with the highest address, so
 * it leads only when the others are gone.
 *
 * <pre class="code">
 * cluster.crash(cluster.leader());
 * cluster.awaitUp();
 * assertThat(cluster).hasMembersUp(2).isAgreed();
 * </pre>
 */
public final class TestCluster implements AssertProvider<TestClusterAssert> {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final long POLL_MS = 20;

	/**
	 * How long it takes at most until a member that was started again votes. A partition
	 * before that could leave both sides without a leader.
	 */
	private static final Duration VOTING_DELAY = Duration.ofSeconds(3);

	private final Function<TestMember, ConfigurableApplicationContext> loader;

	private final TestNetwork network = new TestNetwork();

	private final List<TestMember> members = new ArrayList<>();

	private final Set<TestMember> paused = new HashSet<>();

	private long restartedAt = System.nanoTime() - VOTING_DELAY.toNanos();

	TestCluster(int size, Function<TestMember, ConfigurableApplicationContext> loader) {
		this.loader = loader;
		List<NodeAddress> addresses = freeAddresses(size);
		for (NodeAddress address : addresses) {
			this.members.add(new TestMember(address, addresses, this.network.customizerOf(address)));
		}
	}

	private static List<NodeAddress> freeAddresses(int count) {
		List<ServerSocket> sockets = new ArrayList<>();
		try {
			for (int i = 0; i < count; i++) {
				sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
			}
			List<NodeAddress> addresses = sockets.stream()
				.map((socket) -> new NodeAddress("127.0.0.1", socket.getLocalPort()))
				.sorted()
				.toList();
			for (ServerSocket socket : sockets) {
				socket.close();
			}
			return addresses;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Starts the other members, and prepares the context of the test. */
	void start(ConfigurableApplicationContext own) {
		others().forEach(this::start);
		self().join(own);
		self().setContext(own);
	}

	private void start(TestMember member) {
		member.setContext(this.loader.apply(member));
	}

	/** Returns all members, whether they run or not, sorted by address. */
	public List<TestMember> members() {
		return List.copyOf(this.members);
	}

	/** Returns the member that is the application context of the test. */
	public TestMember self() {
		return this.members.get(this.members.size() - 1);
	}

	/** Returns all members but that of the test. */
	public List<TestMember> others() {
		return List.copyOf(this.members.subList(0, this.members.size() - 1));
	}

	/**
	 * Returns the leader of the cluster.
	 * @return the running member that considers itself the leader; a paused one does not
	 * count
	 * @throws IllegalStateException if there is none, or more than one
	 */
	public TestMember leader() {
		List<TestMember> leaders = running().stream().filter((member) -> member.cluster().isLeader()).toList();
		if (leaders.size() != 1) {
			throw new IllegalStateException("The leaders are " + leaders + ", not one member:" + describe());
		}
		return leaders.get(0);
	}

	/**
	 * Ends a member as if its process had crashed: it does not leave the cluster, and its
	 * port refuses connections. Its jobs and the threads that hold its locks are
	 * interrupted, and its beans are then closed. The {@code passivate} method of its
	 * entities does not run.
	 * <p>
	 * The others notice the crash at once. If the member uses topics, as cluster-wide
	 * events and cache evictions do, their listeners get a {@code TopicGapEvent}.
	 * @param member any member but that of the test
	 */
	public void crash(TestMember member) {
		requireOther(member);
		resume(member);
		member.getBean(ActiveEntities.class).onCrash();
		runtime(member).close();
		member.context().getBeanProvider(OwnershipServices.class).ifAvailable(OwnershipServices::close);
		stop(member);
	}

	/**
	 * Stops a member in an orderly way, as a deployment does: it leaves the cluster.
	 * @param member any member but that of the test
	 */
	public void leave(TestMember member) {
		requireOther(member);
		resume(member);
		stop(member);
	}

	private static void stop(TestMember member) {
		ConfigurableApplicationContext context = member.runningContext();
		member.setContext(null);
		context.close();
	}

	/**
	 * Starts a member again at the same address. If it still runs, it leaves first.
	 * @param member any member but that of the test
	 */
	public void restart(TestMember member) {
		requireOther(member);
		if (member.isRunning()) {
			leave(member);
		}
		start(member);
		this.restartedAt = System.nanoTime();
	}

	private void requireOther(TestMember member) {
		if (member == self()) {
			throw new IllegalArgumentException("The member " + member
					+ " is the application context of the test and cannot stop. Use one of TestCluster.others()");
		}
	}

	/**
	 * Freezes a member, like a long garbage collection or a suspended virtual machine: it
	 * neither sends nor receives, and still considers itself a member. Its beans continue
	 * to run. The others notice the pause only after several seconds.
	 * @param member any running member
	 */
	public void pause(TestMember member) {
		if (this.paused.add(member)) {
			runtime(member).suspend();
			this.network.setSilent(member.address(), true);
		}
	}

	/**
	 * Ends the pause of a member.
	 * @param member any member
	 */
	public void resume(TestMember member) {
		if (this.paused.remove(member)) {
			this.network.setSilent(member.address(), false);
			runtime(member).resume();
		}
	}

	/**
	 * Cuts the network between some members and all others. Replaces an earlier
	 * partition. The members notice the cut only after several seconds.
	 * @param members the members of one side
	 */
	public void partition(TestMember... members) {
		this.network.partition(Arrays.stream(members).map(TestMember::address).collect(Collectors.toSet()));
	}

	/** Ends the partition. */
	public void heal() {
		this.network.partition(Set.of());
	}

	/**
	 * Waits until all running members are UP, have a leader, vote and agree on that.
	 * Their subscriptions to topics and events are then ready. Paused members do not
	 * count. During a partition, this method fails, so call
	 * {@link #awaitUp(TestMember...)} with the members of the larger side instead.
	 * @throws AssertionError if that takes longer than a minute
	 */
	public void awaitUp() {
		awaitUp(running().toArray(TestMember[]::new));
		await("Not all running members vote", () -> System.nanoTime() - this.restartedAt > VOTING_DELAY.toNanos()
				&& voters().containsAll(running().stream().map(TestMember::address).toList()));
		// the members must also agree on a change of the voters
		awaitUp(running().toArray(TestMember[]::new));
	}

	private List<NodeAddress> voters() {
		return self().cluster().state().group().voters().stream().map(Voter::address).toList();
	}

	/**
	 * Waits until some members are UP, have a leader and agree that there are no others,
	 * for example on one side of a partition.
	 * @param members the members
	 * @throws AssertionError if that takes longer than a minute
	 */
	public void awaitUp(TestMember... members) {
		List<TestMember> expected = Arrays.stream(members).sorted(Comparator.comparing(TestMember::address)).toList();
		await(expected + " are not one cluster",
				() -> expected.stream().allMatch((member) -> sees(member, expected)) && expected.stream()
					.map((member) -> TestClusterAssert.view(member.cluster().state()))
					.distinct()
					.count() <= 1);
		await("Not all subscriptions to topics are ready", () -> expected.stream().allMatch(TestCluster::isSubscribed));
	}

	private static boolean isSubscribed(TestMember member) {
		return member.context()
			.getBeanProvider(DefaultClusterTopics.class)
			.stream()
			.allMatch((topics) -> topics.ready().isDone());
	}

	private void await(String problem, BooleanSupplier condition) {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() > deadline) {
				throw new AssertionError(problem + " after " + TIMEOUT.toSeconds() + " s:" + describe());
			}
			sleep();
		}
	}

	private static boolean sees(TestMember member, List<TestMember> expected) {
		ClusterState state = member.cluster().state();
		return state.agreed() && state.leader() != null
				&& state.members().stream().allMatch((other) -> other.status() == MemberStatus.UP && other.reachable())
				&& state.members()
					.stream()
					.map((other) -> other.address())
					.toList()
					.equals(expected.stream().map(TestMember::address).toList());
	}

	private static void sleep() {
		try {
			Thread.sleep(POLL_MS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for the cluster", ex);
		}
	}

	/**
	 * Undoes everything that an earlier test did, and waits until all members are UP and
	 * vote. The leader is not the member of the test, so that a test can stop it.
	 */
	void reset() {
		heal();
		List.copyOf(this.paused).forEach(this::resume);
		this.members.stream().filter((member) -> !member.isRunning()).forEach(this::restart);
		awaitUp();
		if (leader() == self() && !others().isEmpty()) {
			partition(self());
			awaitUp(others().toArray(TestMember[]::new));
			heal();
			awaitUp();
		}
		for (TestMember member : this.members) {
			await("The entities of an earlier test are still busy",
					member.getBean(ActiveEntities.class).passivateAll()::isDone);
			member.context().getBeanProvider(Buckets.class).ifAvailable(Buckets::clear);
		}
	}

	void close() {
		heal();
		List.copyOf(this.paused).forEach(this::resume);
		others().stream().filter(TestMember::isRunning).forEach(TestCluster::stop);
	}

	/** The members that run and are not paused. */
	List<TestMember> running() {
		return this.members.stream().filter((member) -> member.isRunning() && !this.paused.contains(member)).toList();
	}

	/** Describes what each running member sees, one per line. */
	String describe() {
		return running().stream()
			.map((member) -> "\n  " + member + " sees " + member.cluster().state())
			.collect(Collectors.joining());
	}

	private static ClusterRuntime runtime(TestMember member) {
		Cluster cluster = member.cluster();
		if (cluster instanceof ClusterRuntime runtime) {
			return runtime;
		}
		throw new IllegalStateException("The bean Cluster of the member " + member + " is a " + cluster.getClass()
				+ ", and not that of the starter");
	}

	/**
	 * Returns assertions about this cluster, for AssertJ's {@code assertThat(cluster)}.
	 * @return the assertions
	 */
	@Override
	public TestClusterAssert assertThat() {
		return new TestClusterAssert(this);
	}

}
