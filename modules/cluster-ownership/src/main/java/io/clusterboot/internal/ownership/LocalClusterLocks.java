package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ClusterLocks} of an application without a cluster. They follow the same
 * rules, but exclude only its own threads.
 */
public final class LocalClusterLocks implements ClusterLocks, AutoCloseable {

	private final LocalLockSource source;

	private final Timer timer;

	private final DefaultClusterLocks locks;

	public LocalClusterLocks(Watchdog watchdog, Consumer<DefaultClusterLocks> customizer) {
		NodeServices services = new NodeServices(watchdog);
		this.source = new LocalLockSource(services);
		this.timer = services.newTimer();
		this.locks = new DefaultClusterLocks(this.source, this.timer);
		customizer.accept(this.locks);
		watchdog.watchWork(this.source::work);
		watchdog.start();
	}

	@Override
	public @Nullable ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException {
		return use().tryAcquire(name, timeout);
	}

	@Override
	public ClusterLock acquire(String name, Duration timeout) throws InterruptedException {
		return use().acquire(name, timeout);
	}

	@Override
	public CompletableFuture<AsyncClusterLock> acquireAsync(String name, Duration timeout) {
		return use().acquireAsync(name, timeout);
	}

	private ClusterLocks use() {
		this.source.notices()
			.warnOnce("ownership.local-locks", "",
					"Locks exclude only the threads of this application, because clusterboot.enabled is false. "
							+ "Enable the cluster before you run a second member. If your code has a fallback for a missing "
							+ "ClusterLocks bean, set spring.autoconfigure.exclude="
							+ "io.clusterboot.spring.autoconfigure.ownership.ClusterLocalAutoConfiguration");
		return this.locks;
	}

	@Override
	public void close() {
		this.source.close();
		this.timer.close();
	}

}
