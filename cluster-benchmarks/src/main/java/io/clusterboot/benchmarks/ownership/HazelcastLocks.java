package io.clusterboot.benchmarks.ownership;

import java.util.ArrayList;
import java.util.List;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.clusterboot.benchmarks.local.LoopbackHazelcast;

/**
 * Three members of Hazelcast, and the locks of a map. Its own locks need the CP
 * subsystem, which is not part of the free edition.
 */
final class HazelcastLocks implements LockSystem {

	private static final int PORT = 15_701;

	private final List<HazelcastInstance> members = new ArrayList<>();

	HazelcastLocks() {
		for (int i = 0; i < 3; i++) {
			this.members.add(Hazelcast.newHazelcastInstance(LoopbackHazelcast.config(PORT + i, PORT)));
		}
	}

	@Override
	public Runnable lock(int client, String name) {
		IMap<String, String> locks = this.members.get(client + 1).getMap("locks");
		locks.lock(name);
		return () -> locks.unlock(name);
	}

	@Override
	public void close() {
		this.members.forEach((member) -> member.getLifecycleService().terminate());
	}

}
