package io.clusterboot.benchmarks.ownership;

import java.util.ArrayList;
import java.util.List;

/**
 * A measured system with two clients that acquire the same locks.
 */
interface LockSystem extends AutoCloseable {

	/**
	 * Acquires a lock, and waits for it if necessary.
	 * @param client the client, 0 or 1
	 * @param name the name of the lock
	 * @return releases the lock, in the same thread
	 * @throws Exception if the lock cannot be acquired
	 */
	Runnable lock(int client, String name) throws Exception;

	/**
	 * Acquires locks that stay held during a measure.
	 * @param names their names
	 * @return releases them, in the same thread
	 * @throws Exception if a lock cannot be acquired
	 */
	default Runnable hold(List<String> names) throws Exception {
		List<Runnable> releases = new ArrayList<>();
		for (String name : names) {
			releases.add(lock(releases.size() % 2, name));
		}
		return () -> releases.forEach(Runnable::run);
	}

	@Override
	void close();

}
