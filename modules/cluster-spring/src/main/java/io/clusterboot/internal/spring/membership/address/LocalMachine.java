package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.transport.HostLookup;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Machine} that this JVM runs on. Lookups cannot be interrupted, so each has a
 * thread of its own.
 */
public final class LocalMachine implements Machine {

	private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

	@Override
	public Map<String, List<InetAddress>> lookUp(Collection<String> hosts) {
		long deadline = System.nanoTime() + LOOKUP_TIMEOUT.toNanos();
		Map<String, Future<List<InetAddress>>> lookups = new HashMap<>();
		Set.copyOf(hosts).forEach((host) -> lookups.put(host, start(() -> HostLookup.find(host))));
		Map<String, List<InetAddress>> addresses = new HashMap<>();
		lookups.forEach((host, lookup) -> addresses.put(host, await(host, lookup, deadline).orElse(List.of())));
		return addresses;
	}

	@Override
	public boolean has(InetAddress address) {
		try {
			NetworkInterface networkInterface = NetworkInterface.getByInetAddress(address);
			return networkInterface != null && networkInterface.isUp();
		}
		catch (SocketException ex) {
			Loggers.NETWORK.debug("The network interfaces cannot be searched for {}", address, ex);
			return false;
		}
	}

	@Override
	public @Nullable String name() {
		Future<String> lookup = start(() -> InetAddress.getLocalHost().getCanonicalHostName().toLowerCase(Locale.ROOT));
		return await("the name of this machine", lookup, System.nanoTime() + LOOKUP_TIMEOUT.toNanos()).orElse(null);
	}

	private static <T> Future<T> start(Callable<T> lookup) {
		FutureTask<T> task = new FutureTask<>(lookup);
		Thread thread = new Thread(task, "cluster-lookup");
		thread.setDaemon(true);
		thread.start();
		return task;
	}

	private static <T> Optional<T> await(String subject, Future<T> lookup, long deadline) {
		try {
			return Optional.of(lookup.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
		}
		catch (ExecutionException | TimeoutException ex) {
			Loggers.NETWORK.debug("The lookup of {} failed: {}", subject, ex.toString());
			return Optional.empty();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted during the lookup of " + subject, ex);
		}
	}

}
