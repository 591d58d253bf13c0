package io.clusterboot.internal.spring.membership.address;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * Closes the application if the name that its node took from the seed nodes turns out not
 * to be its own. The lookup at the start may have been incomplete or outdated, and
 * another process may then have taken the same name and its vote.
 */
public final class SeedNameWatch {

	private static final Duration INTERVAL = Duration.ofSeconds(2);

	/**
	 * A name server with an outdated cache may alternate with a current one for 30 s
	 * after a name has moved to this machine.
	 */
	private static final Duration OUTDATED_ANSWERS = Duration.ofSeconds(40);

	private final OwnAddress name;

	private final Machine machine;

	/** Since when no answer has led to this machine, in ns; null if the last one did. */
	private @Nullable Long elsewhereSince;

	/**
	 * Creates a watch.
	 * @param name the address that was taken from the seed nodes
	 */
	public SeedNameWatch(OwnAddress name, Machine machine) {
		this.name = name;
		this.machine = machine;

	}

	/**
	 * Look up the name.
	 * @param now monotonic time in ns
	 * @return why the name is not that of this node; null if nothing shows that
	 */
	@Nullable String check(long now) {

		ResolvedSeed seed = ResolvedSeed.lookUp(List.of(this.name.address()), this.machine, this.name.listenOn())
			.get(0);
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

	private void watch(BooleanSupplier running, Runnable closeApplication) {
		try {
			while (running.getAsBoolean()) {
				Thread.sleep(INTERVAL.toMillis());
				String problem = check(System.nanoTime());
				if (problem != null && running.getAsBoolean()) {
					Loggers.MEMBERSHIP.error("Closing the application, as another node may have its address: {}",
							problem);
					closeApplication.run();
					return;
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Watches until the application closes, or fails to start. */
	public void start(ConfigurableApplicationContext context, Runnable closeApplication) {
		Thread thread = new Thread(() -> watch(() -> context.isActive() && !context.isClosed(), closeApplication),
				"cluster-seed-name");
		thread.setDaemon(true);
		thread.start();
	}

}
