package io.clusterboot.internal.transport.grpc;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.grpc.ManagedChannel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;

/**
 * The connections that this node dialled. All links and calls on a route share one, which
 * is closed soon after its last use. After any failure, the next use opens a new
 * connection. So a new attempt neither repeats an old failure nor waits for the back-off
 * of grpc.
 */
final class ChannelPool {

	/**
	 * How long an unused connection stays open, so that a link can follow a join on it.
	 */
	private static final long IDLE_GRACE_MS = 1000;

	/** Time for the last frames, without which a peer takes the end for a failure. */
	private static final long CLOSE_GRACE_MS = 200;

	private final ChannelFactory factory;

	private final EventLoopGroup loops;

	private final Map<Route, Connection> shared = new HashMap<>();

	private final Set<ManagedChannel> open = new HashSet<>();

	private boolean closed;

	ChannelPool(ChannelFactory factory, EventLoopGroup loops) {
		this.factory = factory;
		this.loops = loops;
	}

	/**
	 * Starts to use the shared connection of a route.
	 * @throws IllegalStateException if the pool is closed
	 */
	synchronized Handle acquire(Route route) {
		Connection connection = this.shared.get(route);
		if (connection == null) {
			connection = connect(route);
			this.shared.put(route, connection);
		}
		connection.users++;
		return new Handle(connection);
	}

	/**
	 * Opens a connection that is not shared.
	 * @throws IllegalStateException if the pool is closed
	 */
	synchronized Handle open(Route route) {
		Connection connection = connect(route);
		connection.users++;
		return new Handle(connection);
	}

	private Connection connect(Route route) {
		if (this.closed) {
			throw new IllegalStateException("The transport is closed");
		}
		EventLoop loop = (EventLoop) this.loops.next();
		Connection connection = new Connection(route, loop, this.factory.create(route, loop));
		this.open.add(connection.channel);
		return connection;
	}

	/**
	 * Closes all connections.
	 * @return those that are ending
	 */
	List<ManagedChannel> close() throws InterruptedException {
		List<ManagedChannel> ending;
		synchronized (this) {
			this.closed = true;
			ending = List.copyOf(this.open);
			this.open.clear();
			this.shared.clear();
		}
		long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_GRACE_MS);
		ending.forEach(ManagedChannel::shutdown);
		try {
			for (ManagedChannel channel : ending) {
				channel.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
			}
		}
		finally {
			ending.forEach(ManagedChannel::shutdownNow);
		}
		return ending;
	}

	/** Ends one use, and returns whether the connection must be closed now. */
	private synchronized boolean release(Connection connection, boolean failed) {
		connection.users--;
		if (failed) {
			this.shared.remove(connection.route, connection);
		}
		if (connection.users > 0) {
			return false;
		}
		if (this.shared.get(connection.route) != connection) {
			return this.open.remove(connection.channel);
		}
		connection.lastUse++;
		long use = connection.lastUse;
		connection.loop.schedule(() -> {
			if (removeIdle(connection, use)) {
				connection.channel.shutdownNow();
			}
		}, IDLE_GRACE_MS, TimeUnit.MILLISECONDS);
		return false;
	}

	private synchronized boolean removeIdle(Connection connection, long use) {
		boolean idle = connection.users == 0 && connection.lastUse == use;
		return idle && this.shared.remove(connection.route, connection) && this.open.remove(connection.channel);
	}

	/** One use of a connection, by one thread at a time. */
	final class Handle {

		private final Connection connection;

		private boolean released;

		private Handle(Connection connection) {
			this.connection = connection;
		}

		ManagedChannel channel() {
			return this.connection.channel;
		}

		/** Returns the event loop of the connection. */
		EventLoop loop() {
			return this.connection.loop;
		}

		boolean usesSecret() {
			return ChannelPool.this.factory.usesSecret();
		}

		/** Ends the use. Only the first call counts. */
		void release(boolean failed) {
			if (!this.released) {
				this.released = true;
				if (ChannelPool.this.release(this.connection, failed)) {
					// Without the lock, as this calls the listeners of streams.
					this.connection.channel.shutdownNow();
				}
			}
		}

	}

	private static final class Connection {

		private final Route route;

		private final EventLoop loop;

		private final ManagedChannel channel;

		private int users;

		private long lastUse;

		private Connection(Route route, EventLoop loop, ManagedChannel channel) {
			this.route = route;
			this.loop = loop;
			this.channel = channel;
		}

	}

}
