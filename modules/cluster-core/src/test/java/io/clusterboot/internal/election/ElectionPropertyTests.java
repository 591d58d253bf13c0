package io.clusterboot.internal.election;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.node.SomeMember;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Election} with members that continuously change their opinion on which
 * members are unreachable, while frames are lost or delayed and processes restart.
 */
class ElectionPropertyTests {

	private static final ClusterSettings SETTINGS = ClusterSettings.builder().name("shop").build();

	private static final long DURATION = 60_000;

	/** How long a vote binds the voter. */
	private static final long BOUND = 2550;

	private final PriorityQueue<Delivery> underWay = new PriorityQueue<>(
			Comparator.comparingLong(Delivery::at).thenComparingLong(Delivery::number));

	private final List<Node> nodes = new ArrayList<>();

	private long deliveries;

	@Property(tries = 50)
	@Tag("slow")
	void noTwoMembersHaveAMajorityAtTheSameTime(@ForAll long seed, @ForAll @IntRange(min = 1, max = 5) int voters,
			@ForAll boolean withWitness) {
		Random random = new Random(seed);
		Lease witness = new Lease();
		start(voters, withWitness ? QuorumMode.WITNESS : QuorumMode.SEEDS, witness, random);
		int leaders = 0;
		for (long now = 0; now < DURATION; now += 1 + random.nextInt(50)) {
			while (!this.underWay.isEmpty() && this.underWay.peek().at <= now) {
				Delivery delivery = this.underWay.remove();
				delivery.to.receive(delivery.from, delivery.frame, now);
			}
			Node node = this.nodes.get(random.nextInt(this.nodes.size()));
			switch (random.nextInt(60)) {
				case 0 -> node.restart(now);
				case 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 -> node.suspect(random);
				default -> node.tick(now);
			}
			long time = now;
			List<NodeId> leading = this.nodes.stream()
				.filter((member) -> member.election.hasMajority(time))
				.map((member) -> member.id)
				.toList();
			assertThat(leading).hasSizeLessThanOrEqualTo(1);
			leaders += leading.size();
		}
		assertThat(leaders).as("times at which a member had the majority").isPositive();
	}

	private void start(int voters, QuorumMode mode, Lease witness, Random random) {
		this.underWay.clear();
		this.nodes.clear();
		int members = voters + random.nextInt(3);
		int[] seedNodes = IntStream.rangeClosed(1, voters).toArray();
		GroupState group = Some.group(mode, 1, seedNodes).withoutLeader();
		for (int number = 1; number <= members; number++) {
			this.nodes.add(new Node(number, members, group, witness, random));
		}
	}

	/** A frame and the time of its arrival. */
	private record Delivery(long at, long number, Node from, Node to, Frame frame) {
	}

	/** A lease whose clock is that of the test. */
	private static final class Lease {

		private @Nullable NodeId owner;

		private long until;

		private boolean acquire(Output.AcquireLease leaseRequest, long now) {
			if (now >= this.until || leaseRequest.owner().equals(this.owner)) {
				this.owner = leaseRequest.owner();
				this.until = now + leaseRequest.validity().toMillis();
				return true;
			}
			return false;
		}

	}

	/** A member with its election. */
	private final class Node {

		private final NodeId id;

		private final SomeMember member;

		private final Lease witness;

		private final Random random;

		private final int members;

		private final Map<Integer, Long> lastArrivals = new TreeMap<>();

		private Election election;

		private long now;

		Node(int number, int members, GroupState group, Lease witness, Random random) {
			this.id = Some.node(number);
			this.members = members;
			this.witness = witness;
			this.random = random;
			this.member = new SomeMember(number, SETTINGS, this::perform);
			this.member.update(Some.up(members).live());
			this.member.update(group);
			this.election = new Election(this.member.membership(), this.member.peers(), PreviousIncarnation.NONE,
					(millis) -> 0);
			for (int peer = 1; peer <= members; peer++) {
				if (peer != number) {
					this.member.accept(peer);
				}
			}
		}

		void restart(long now) {
			boolean remembers = this.random.nextBoolean();
			PreviousIncarnation previous = remembers ? this.election.remember(List.of())
					: PreviousIncarnation.votedUntil(now + BOUND);
			this.election = new Election(this.member.membership(), this.member.peers(), previous, (millis) -> 0);
		}

		/** Changes the set of unreachable members, which is often empty. */
		void suspect(Random random) {
			Set<NodeId> unreachable = new TreeSet<>();
			for (int peer = 1; peer <= this.members; peer++) {
				if (!Some.node(peer).equals(this.id) && random.nextInt(3) == 0) {
					unreachable.add(Some.node(peer));
				}
			}
			this.member.unreachable(random.nextInt(3) == 0 ? Set.of() : unreachable);
		}

		void tick(long now) {
			this.now = now;
			this.election.tick(now);
		}

		void receive(Node from, Frame frame, long now) {
			this.now = now;
			if (frame instanceof Frame.VoteRequest request) {
				this.member.peers().trySend(from.id, this.election.onVoteRequest(from.id, request, now));
			}
			else if (frame instanceof Frame.Vote vote) {
				this.election.onVote(from.id, vote, now);
			}
			else if (frame instanceof Frame.VoteRelease) {
				this.election.onVoteRelease(from.id, now);
			}
		}

		/** Frames on a link keep their order. */
		private void send(int peer, Frame frame) {
			if (this.random.nextInt(10) > 0) {
				long delay = (this.random.nextInt(10) == 0) ? this.random.nextInt(4000) : this.random.nextInt(20);
				long at = this.lastArrivals.merge(peer, this.now + delay, Math::max);
				ElectionPropertyTests.this.underWay.add(new Delivery(at, ElectionPropertyTests.this.deliveries++, this,
						ElectionPropertyTests.this.nodes.get(peer - 1), frame));
			}
		}

		private void perform(Output output) {
			if (output instanceof Output.Send send && !(send.frame() instanceof Frame.Accepted)) {
				send((int) -send.link(), send.frame());
			}
			else if (output instanceof Output.AcquireLease leaseRequest) {
				boolean acquired = this.witness.acquire(leaseRequest, this.now);
				this.election.onLeaseAnswer(new Input.LeaseAnswered(leaseRequest,
						acquired ? new LeaseResult.Held(1) : new LeaseResult.Refused()), this.now);
			}
		}

	}

}
