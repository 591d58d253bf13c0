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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.Voter;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.feature.TestSupport;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.ownership.Ownership;
import org.assertj.core.api.AssertProvider;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster of a test with {@link AutoConfigureTestCluster}. The members that the
 * annotation starts are the seed nodes. Among them, the test's own application context
 * has the highest address, so it becomes the leader only when the other seed nodes are
 * gone.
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

	private final OwnApplication application;

	private final List<NodeAddress> seedNodes;

	private final TestMember self;

	private final TestNetwork network = new TestNetwork();

	private final List<TestMember> members = new CopyOnWriteArrayList<>();

	private final Set<TestMember> paused = new HashSet<>();

	private long restartedAt = System.nanoTime() - VOTING_DELAY.toNanos();

	TestCluster(OwnApplication application, List<MemberApplication> others) {
		this.application = application;
		this.seedNodes = freeAddresses(others.size() + 1);
		for (int i = 0; i < others.size(); i++) {
			this.members.add(createMember(others.get(i), this.seedNodes.get(i)));
		}
		this.self = createMember(application, this.seedNodes.get(others.size()));
		this.members.add(this.self);
	}

	private TestMember createMember(MemberApplication application, NodeAddress address) {
		return new TestMember(application, address, this.seedNodes, this.network.customizerOf(address));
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
		try {
			others().forEach(TestMember::start);
		}
		catch (RuntimeException ex) {
			// Spring destroys no bean of a context that it has not refreshed
			close();
			throw ex;
		}
		self().join(own);
		self().setContext(own);
	}

	/**
	 * Returns all members, whether they run or not. The members that the annotation has
	 * started come first, sorted by address. The members that the test has added follow
	 * in the order in which they were added.
	 * @return the members
	 */
	public List<TestMember> members() {
		return List.copyOf(this.members);
	}

	/**
	 * Returns the members of one application, whether they run or not.
	 * @param application the application's {@code spring.application.name}
	 * @return at least one member, in the order of {@link #members()}
	 * @throws IllegalArgumentException if no member runs an application with that name
	 */
	public List<TestMember> members(String application) {
		List<TestMember> found = this.members.stream()
			.filter((member) -> member.application().name().equals(application))
			.toList();
		if (found.isEmpty()) {
			throw new IllegalArgumentException(
					"No member runs the application '" + application + "'. The applications are "
							+ this.members.stream().map((member) -> member.application().name()).distinct().toList());
		}
		return found;
	}

	/** Returns the member that is the test's own application context. */
	public TestMember self() {
		return this.self;
	}

	/** Returns all members except {@link #self()}. */
	public List<TestMember> others() {
		return this.members.stream().filter((member) -> member != this.self).toList();
	}

	/**
	 * Returns the leader of the cluster.
	 * @return the running member that considers itself the leader; a paused member does
	 * not count
	 * @throws IllegalStateException if there is no such member, or more than one
	 */
	public TestMember leader() {
		List<TestMember> leaders = running().stream().filter((member) -> member.cluster().isLeader()).toList();
		if (leaders.size() != 1) {
			throw new IllegalStateException("The leaders are " + leaders + ", not one member:" + describe());
		}
		return leaders.get(0);
	}

	/**
	 * Returns the member that owns a job. If no running member owns the job, as at the
	 * start or after a crash, this method waits for an owner. An owner that a partition
	 * has cut off still counts until the leader notices the partition.
	 * @param job the name in {@code @OnOneMember}, or another name that was claimed
	 * through {@link Ownership}
	 * @return the owner according to the leader; never a paused member
	 * @throws AssertionError if the job has no owner for a minute
	 */
	public TestMember ownerOf(String job) {
		OwnerSearch search = new OwnerSearch(job);
		return await(search::describe, () -> search.find(running()));
	}

	/**
	 * Starts an application as a new member, by the rules of {@link TestApplication}.
	 * Call {@link #awaitUp()} to wait until the member has joined.
	 * <p>
	 * The member is not a seed node, so it does not vote. During a partition, it is on
	 * the side of the members that {@link #partition} has not named. The member is
	 * removed before the next test method.
	 * @param name the application's {@code spring.application.name}
	 * @param application the application's class with {@code @SpringBootApplication}
	 * @param properties entries of the form {@code key=value}
	 * @return the new member
	 */
	public TestMember add(String name, Class<?> application, String... properties) {
		return add(new OtherApplication(name, List.of(application), List.of(properties), this.application));
	}

	/**
	 * Starts a new member with the classes and properties of an existing member. In all
	 * other respects, the new member behaves like a member from {@link #add}.
	 * @param member any member, including {@link #self()}
	 * @return the new member
	 */
	public TestMember addReplicaOf(TestMember member) {
		return add(member.application());
	}

	private TestMember add(MemberApplication application) {
		// the port of a stopped member is free, but a restart needs it
		List<NodeAddress> taken = this.members.stream().map(TestMember::address).toList();
		NodeAddress address = freeAddresses(taken.size() + 1).stream()
			.filter((free) -> !taken.contains(free))
			.findFirst()
			.orElseThrow();
		TestMember member = createMember(application, address);
		member.start();
		this.members.add(member);
		return member;
	}

	/**
	 * Ends a member as if its process had crashed: it does not leave the cluster, and its
	 * port refuses connections. Its jobs and the threads that hold its locks are
	 * interrupted, and its beans are then closed. The {@code passivate} method of its
	 * entities does not run.
	 * <p>
	 * The other members notice the crash at once. If the crashed member uses topics, as
	 * cluster-wide events and cache evictions do, the listeners on the other members get
	 * a {@code TopicGapEvent}.
	 * @param member any member except {@link #self()}
	 */
	public void crash(TestMember member) {
		requireOther(member);
		resume(member);
		member.features().forEach(TestSupport::onCrash);
		runtime(member).close();
		member.context().getBeanProvider(OwnershipServices.class).ifAvailable(OwnershipServices::close);
		stop(member);
	}

	/**
	 * Shuts a member down gracefully, as a deployment does: the member leaves the
	 * cluster.
	 * @param member any member except {@link #self()}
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
	 * Starts a member again at the same address. If the member still runs, it leaves the
	 * cluster first.
	 * @param member any member except {@link #self()}
	 */
	public void restart(TestMember member) {
		requireOther(member);
		if (member.isRunning()) {
			leave(member);
		}
		member.start();
		if (member.isSeedNode()) {
			this.restartedAt = System.nanoTime();
		}
	}

	private void requireOther(TestMember member) {
		if (member == self()) {
			throw new IllegalArgumentException("The member " + member
					+ " is the application context of the test and cannot stop. Use one of TestCluster.others()");
		}
		if (!this.members.contains(member)) {
			throw new IllegalArgumentException("The member " + member
					+ " is not in this cluster. A member that a test adds is removed before the next test method");
		}
	}

	/**
	 * Freezes a member, like a long garbage collection or a suspended virtual machine: it
	 * neither sends nor receives, and still considers itself a member. Its beans continue
	 * to run. The other members notice the pause only after several seconds.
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
	 * Waits until all running members are UP, have a leader and agree on the cluster's
	 * state, and until the seed nodes among them vote. The members' subscriptions to
	 * topics and events are then ready, and discovery lists the members that accept
	 * traffic. Paused members do not count. During a partition, this method fails, so
	 * call {@link #awaitUp(TestMember...)} with the members of the larger side instead.
	 * @throws AssertionError if the wait takes longer than a minute
	 */
	public void awaitUp() {
		awaitUp(running().toArray(TestMember[]::new));
		await("Not all running seed nodes vote",
				() -> System.nanoTime() - this.restartedAt > VOTING_DELAY.toNanos() && voters()
					.containsAll(running().stream().filter(TestMember::isSeedNode).map(TestMember::address).toList()));
		// the members must also agree on a change of the voters
		awaitUp(running().toArray(TestMember[]::new));
	}

	private List<NodeAddress> voters() {
		return self().cluster().state().group().voters().stream().map(Voter::address).toList();
	}

	/**
	 * Waits until the given members are UP, have a leader and agree that the cluster has
	 * no other members, for example on one side of a partition.
	 * @param members the members
	 * @throws AssertionError if the wait takes longer than a minute
	 */
	public void awaitUp(TestMember... members) {
		List<TestMember> expected = Arrays.stream(members).sorted(Comparator.comparing(TestMember::address)).toList();
		await(expected + " are not one cluster",
				() -> expected.stream().allMatch((member) -> sees(member, expected)) && expected.stream()
					.map((member) -> TestClusterAssert.view(member.cluster().state()))
					.distinct()
					.count() <= 1);
		await("Not all subscriptions to topics are ready", () -> expected.stream().allMatch(TestCluster::isSubscribed));
		await("Not all members know which of them are ready",
				() -> expected.stream().allMatch((member) -> isReadinessKnown(member, expected)));
	}

	private static boolean isReadinessKnown(TestMember member, List<TestMember> observers) {
		return member.context()
			.getBeanProvider(ReadinessPublisher.class)
			.stream()
			.allMatch((readiness) -> observers.stream()
				.flatMap((observer) -> observer.cluster().state().member(member.address()).stream())
				.allMatch((seen) -> ServerKind.isReady(seen) == readiness.isReady()));
	}

	private static boolean isSubscribed(TestMember member) {
		return member.context()
			.getBeanProvider(DefaultClusterTopics.class)
			.stream()
			.allMatch((topics) -> topics.ready().isDone());
	}

	private void await(String problem, BooleanSupplier condition) {
		await(() -> problem, () -> Optional.of(condition.getAsBoolean()).filter(Boolean::booleanValue));
	}

	private <T> T await(Supplier<String> problem, Supplier<Optional<T>> search) {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		Optional<T> found = search.get();
		while (found.isEmpty()) {
			if (System.nanoTime() > deadline) {
				throw new AssertionError(problem.get() + " after " + TIMEOUT.toSeconds() + " s:" + describe());
			}
			sleep();
			found = search.get();
		}
		return found.get();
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
		this.members.stream().filter((member) -> member.isSeedNode() && !member.isRunning()).forEach(this::restart);
		// only now, because a member needs a leader to leave
		this.members.stream().filter((member) -> !member.isSeedNode() && member.isRunning()).forEach(TestCluster::stop);
		this.members.removeIf((member) -> !member.isSeedNode());
		awaitUp();
		if (leader() == self() && !others().isEmpty()) {
			partition(self());
			awaitUp(others().toArray(TestMember[]::new));
			heal();
			awaitUp();
		}
		for (TestMember member : this.members) {
			for (TestSupport feature : member.features()) {
				await("The work of an earlier test is still running in " + feature.getClass().getSimpleName(),
						feature.reset(member.context())::isDone);
			}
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
