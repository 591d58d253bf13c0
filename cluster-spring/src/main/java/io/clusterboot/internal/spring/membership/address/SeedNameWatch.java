package io.clusterboot.internal.spring.membership.address;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;

/**
 * Closes the application if the name that its node took from the seed nodes turns out not
 * to be its own. The lookup at the start may have been incomplete or outdated, and
 * another process may then have taken the same name and its vote.
 */
public final class SeedNameWatch implements SmartLifecycle {

	private static final Duration INTERVAL = Duration.ofSeconds(2);

	/**
	 * A name server with an outdated cache may alternate with a current one for 30 s
	 * after a name has moved to this machine.
	 */
	private static final Duration OUTDATED_ANSWERS = Duration.ofSeconds(40);

	private final @Nullable OwnAddress name;

	private final Machine machine;

	private final Runnable closeApplication;

	/** Since when no answer has led to this machine, in ns; null if the last one did. */
	private @Nullable Long elsewhereSince;

	private volatile @Nullable CountDownLatch stopped;

	/**
	 * Creates a watch.
	 * @param name the address that was taken from the seed nodes; null if there is
	 * nothing to watch
	 */
	public SeedNameWatch(@Nullable OwnAddress name, Machine machine, Runnable closeApplication) {
		this.name = name;
		this.machine = machine;
		this.closeApplication = closeApplication;
	}

	/**
	 * Look up the name.
	 * @param now monotonic time in ns
	 * @return why the name is not that of this node; null if nothing shows that
	 */
	@Nullable String check(long now) {
		OwnAddress own = Objects.requireNonNull(this.name);
		ResolvedSeed seed = ResolvedSeed.lookUp(List.of(own.address()), this.machine, own.listenOn()).get(0);
		return switch (seed.destination()) {
			case SEVERAL_MACHINES -> OwnSeedSearch.leadsToSeveralMachines(seed);
			case OTHER_MACHINE -> {
				long since = (this.elsewhereSince != null) ? this.elsewhereSince : now;
				this.elsewhereSince = since;
				yield (now - since >= OUTDATED_ANSWERS.toNanos())
						? seed.describe() + " leads to another machine. Restart the application" : null;
			}
			case THIS_MACHINE -> {
				this.elsewhereSince = null;
				yield null;
			}
			case UNKNOWN -> null;
		};
	}

	private void watchUntil(CountDownLatch stopped) {
		try {
			while (!stopped.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
				String problem = check(System.nanoTime());
				if (problem != null && stopped.getCount() > 0) {
					Loggers.MEMBERSHIP.error("Closing the application, as another node may have its address: {}",
							problem);
					this.closeApplication.run();
					return;
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void start() {
		if (this.name == null) {
			return;
		}
		CountDownLatch stopped = new CountDownLatch(1);
		this.stopped = stopped;
		Thread thread = new Thread(() -> watchUntil(stopped), "cluster-seed-name");
		thread.setDaemon(true);
		thread.start();
	}

	@Override
	public void stop() {
		CountDownLatch stopped = this.stopped;
		this.stopped = null;
		if (stopped != null) {
			stopped.countDown();
		}
	}

	@Override
	public boolean isRunning() {
		return this.stopped != null;
	}

}
