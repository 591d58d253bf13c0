package io.clusterboot.internal.entities.protocol;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.internal.time.Timings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spreads several types with few ids over hosts, which exchange their announcements and
 * get their locks without a delay.
 */
class SmallTypesTests {

	private final SplittableRandom random = new SplittableRandom(88);

	private final Map<NodeId, Host> hosts = new LinkedHashMap<>();

	private final Map<String, Deque<Lock>> locks = new HashMap<>();

	private final Deque<Runnable> messages = new ArrayDeque<>();

	private long tokens;

	private int activations;

	private long now;

	@Test
	void sixTypesWithOneIdSpreadOverHostsThatJoinAndMoveEachIdOnce() {
		List<Integer> sizes = Collections.nCopies(6, 1);
		join(sizes);
		run(5000);
		join(sizes);
		join(sizes);
		run(30_000);
		assertThat(loads()).containsOnly(2);
		assertThat(this.activations).isEqualTo(6 + 4);
	}

	@Test
	@Tag("long")
	void anyTypesEndEvenAndThenRest() {
		for (int round = 0; round < 12; round++) {
			this.hosts.clear();
			this.locks.clear();
			List<Integer> sizes = this.random.ints(2 + this.random.nextInt(5), 1, 5).boxed().toList();
			for (int count = 2 + this.random.nextInt(4); count > 0; count--) {
				join(sizes);
				run(this.random.nextInt(15_000));
			}
			run(45_000);
			assertThat(Collections.max(loads()) - Collections.min(loads())).as("%s of %s", loads(), sizes)
				.isLessThanOrEqualTo(1);
			int before = this.activations;
			run(25_000);
			assertThat(this.activations).isEqualTo(before);
		}
	}

	@Test
	void hostsWithDifferentTypesPassNoIdToAndFro() {
		join(List.of(1, 3, 0));
		run(5000);
		join(List.of(1, 0, 3));
		run(60_000);
		assertThat(this.activations).isEqualTo(7);
	}

	/** The host lacks the types of the size 0. */
	private void join(List<Integer> sizes) {
		NodeId id = new NodeId(new NodeAddress("host-" + this.random.nextLong(1L << 60), 7946), 1);
		this.hosts.put(id, new Host(id, sizes));
	}

	private List<Integer> loads() {
		return this.hosts.values()
			.stream()
			.map((host) -> host.mailboxes.types().stream().mapToInt((type) -> type.instances).sum())
			.toList();
	}

	private void run(long millis) {
		for (long end = this.now + millis; this.now < end; this.now += 250) {
			this.hosts.values().forEach(Host::tick);
			while (!this.messages.isEmpty()) {
				this.messages.remove().run();
			}
		}
	}

	private Hosts hostsOf(String type, NodeId self) {
		List<NodeId> all = this.hosts.keySet()
			.stream()
			.filter((host) -> this.hosts.get(host).placements.containsKey(type))
			.toList();
		return new Hosts(self, false, false, Set.copyOf(all),
				all.stream().collect(Collectors.toMap(NodeId::address, (host) -> host)), all);
	}

	private final class Host {

		private final Mailboxes mailboxes = new Mailboxes(MailboxLimits.DEFAULT, () -> {
		});

		private final Map<String, Placement> placements = new LinkedHashMap<>();

		private final NodeId id;

		private Host(NodeId id, List<Integer> sizes) {
			this.id = id;
			long now = SmallTypesTests.this.now;
			for (int i = 0; i < sizes.size(); i++) {
				if (sizes.get(i) > 0) {
					HostedType type = this.mailboxes.addType("Type" + i, 60_000, true);
					this.mailboxes.onList(type, new IdList(EntityIds.range(sizes.get(i)).list()), now);
					this.placements.put(type.name, new Placement(type, this.mailboxes, Hosts.alone(id), Timings.usual(),
							null, new Network(id, type.name), now));
				}
			}
		}

		private void tick() {
			long now = SmallTypesTests.this.now;
			this.placements.forEach((type, placement) -> {
				placement.onHosts(hostsOf(type, this.id), now);
				placement.tick(now);
			});
			for (Turn turn = next(); turn != null; turn = next()) {
				SmallTypesTests.this.activations += (turn.kind() == Turn.Kind.ACTIVATE) ? 1 : 0;
				this.mailboxes.onEnded(turn, null, now);
			}
		}

		private Turn next() {
			return this.mailboxes.next(SmallTypesTests.this.now, Turn::token);
		}

	}

	private final class Network extends SoleHost {

		private final NodeId self;

		private final String type;

		private Network(NodeId self, String type) {
			this.self = self;
			this.type = type;
		}

		@Override
		public ShardLock claim(String name) {
			return new Lock(SmallTypesTests.this.locks.computeIfAbsent(name, (first) -> new ArrayDeque<>()));
		}

		@Override
		public void send(NodeId to, ShardAnnouncement announcement) {
			SmallTypesTests.this.messages.add(() -> SmallTypesTests.this.hosts.get(to).placements.get(this.type)
				.onAnnouncement(this.self, announcement, SmallTypesTests.this.now));
		}

	}

	private final class Lock implements ShardLock {

		private final long token = ++SmallTypesTests.this.tokens;

		private final Deque<Lock> queue;

		private Lock(Deque<Lock> queue) {
			this.queue = queue;
			queue.add(this);
		}

		@Override
		public long token() {
			return isHeld() ? this.token : 0;
		}

		@Override
		public long formerToken() {
			return 0;
		}

		@Override
		public boolean isHeld() {
			return equals(this.queue.peek());
		}

		@Override
		public boolean hasLease() {
			return true;
		}

		@Override
		public boolean isLost() {
			return false;
		}

		@Override
		public void release() {
			this.queue.remove(this);
		}

	}

}
