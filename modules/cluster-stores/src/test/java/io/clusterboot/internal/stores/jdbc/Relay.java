package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards connections to a database on this machine, and lets them fail.
 */
final class Relay implements AutoCloseable {

	private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Socket> sockets = new CopyOnWriteArrayList<>();

	private final Set<Socket> silent = ConcurrentHashMap.newKeySet();

	private final AtomicInteger dropped = new AtomicInteger();

	private final AtomicInteger roundTrips = new AtomicInteger();

	private final AtomicBoolean asked = new AtomicBoolean();

	private final String target;

	Relay(String url) throws IOException {
		this.target = url;
		var unused = this.threads.submit(this::accept);
	}

	static int portOf(String url) {
		return Integer.parseInt(url.replaceAll(".*127.0.0.1:(\\d+)/.*", "$1"));
	}

	String url() {
		return this.target.replace(":" + portOf(this.target) + "/", ":" + this.server.getLocalPort() + "/");
	}

	int connections() {
		return this.sockets.size() / 2;
	}

	/** Returns how often the database has begun to answer. */
	int roundTrips() {
		return this.roundTrips.get();
	}

	/** Returns how often bytes were dropped. */
	int dropped() {
		return this.dropped.get();
	}

	/** Drops all further bytes of the present connections, as a firewall does. */
	void silence() {
		this.silent.addAll(this.sockets);
	}

	/** Closes the present connections, as a restart of the database does. */
	void disconnect() throws IOException {
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	/** Ends with an exception when the relay is closed. */
	private Void accept() throws IOException {
		while (true) {
			Socket client = this.server.accept();
			Socket database = new Socket(InetAddress.getLoopbackAddress(), portOf(this.target));
			this.sockets.addAll(List.of(client, database));
			var unused = List.of(this.threads.submit(() -> forward(client, database)),
					this.threads.submit(() -> forward(database, client)));
		}
	}

	private Void forward(Socket from, Socket to) throws IOException {
		try (from; to) {
			to.setTcpNoDelay(true);
			byte[] bytes = new byte[8192];
			for (int count; (count = from.getInputStream().read(bytes)) > 0;) {
				if (this.silent.contains(from)) {
					this.dropped.incrementAndGet();
				}
				else {
					boolean request = from.getLocalPort() == this.server.getLocalPort();
					if (this.asked.getAndSet(request) && !request) {
						this.roundTrips.incrementAndGet();
					}
					to.getOutputStream().write(bytes, 0, count);
				}
			}
			return null;
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		disconnect();
		this.threads.shutdown();
	}

}
