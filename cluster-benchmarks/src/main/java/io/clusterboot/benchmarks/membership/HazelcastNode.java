package io.clusterboot.benchmarks.membership;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.clusterboot.benchmarks.local.LoopbackHazelcast;

/**
 * A member of a Hazelcast cluster with TCP/IP discovery.
 */
final class HazelcastNode implements Node {

	private final Set<Integer> members = ConcurrentHashMap.newKeySet();

	private final AtomicLong removals = new AtomicLong();

	private final HazelcastInstance instance;

	HazelcastNode(int port, int seedPort, Profile profile) {
		Config config = LoopbackHazelcast.config(port, seedPort);
		if (profile == Profile.TUNED) {
			config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
			config.setProperty("hazelcast.max.no.heartbeat.seconds", "4");
		}
		config.addListenerConfig(new ListenerConfig(new MembershipListener() {

			@Override
			public void memberAdded(MembershipEvent event) {
				HazelcastNode.this.members.add(event.getMember().getAddress().getPort());
			}

			@Override
			public void memberRemoved(MembershipEvent event) {
				HazelcastNode.this.members.remove(event.getMember().getAddress().getPort());
				HazelcastNode.this.removals.incrementAndGet();
			}

		}));
		this.instance = Hazelcast.newHazelcastInstance(config);
		this.instance.getCluster().getMembers().forEach((member) -> this.members.add(member.getAddress().getPort()));
	}

	@Override
	public int reachable() {
		return this.members.size();
	}

	@Override
	public boolean lists(int port) {
		return this.members.contains(port);
	}

	@Override
	public long suspicions() {
		return this.removals.get();
	}

	@Override
	public void leave() {
		this.instance.shutdown();
	}

	@Override
	public void close() {
		this.instance.getLifecycleService().terminate();
	}

}
