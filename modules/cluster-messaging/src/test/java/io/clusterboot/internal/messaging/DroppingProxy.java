package io.clusterboot.internal.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.clusterboot.NodeAddress;

/**
 * Forwards connections on loopback, and holds back the bytes of those that it has
 * dropped, without closing them.
 */
final class DroppingProxy implements AutoCloseable {

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Connection> connections = new CopyOnWriteArrayList<>();

	private final ServerSocket server;

	DroppingProxy(NodeAddress target) throws IOException {
		this.server = new ServerSocket(0, 10, InetAddress.getByAddress(new byte[] { 127, 0, 0, 1 }));
		this.threads.execute(() -> accept(target));
	}

	NodeAddress address() {
		return new NodeAddress("127.0.0.1", this.server.getLocalPort());
	}

	int connections() {
		return this.connections.size();
	}

	/** Drops the connections that exist. New ones pass. */
	void drop() {
		this.connections.forEach((connection) -> connection.gate = new CountDownLatch(1));
	}

	private void accept(NodeAddress target) {
		try {
			while (true) {
				Connection connection = new Connection(this.server.accept(), new Socket(target.host(), target.port()));
				this.connections.add(connection);
				this.threads.execute(() -> connection.forward(connection.client, connection.target));
				this.threads.execute(() -> connection.forward(connection.target, connection.client));
			}
		}
		catch (IOException ex) {
			if (!this.server.isClosed()) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		this.threads.shutdownNow();
		for (Connection connection : this.connections) {
			connection.client.close();
			connection.target.close();
		}
	}

	private static final class Connection {

		private final Socket client;

		private final Socket target;

		private volatile CountDownLatch gate = new CountDownLatch(0);

		private Connection(Socket client, Socket target) {
			this.client = client;
			this.target = target;
		}

		private void forward(Socket from, Socket to) {
			byte[] buffer = new byte[8192];
			try (to) {
				InputStream in = from.getInputStream();
				int length = 0;
				while (length >= 0) {
					to.getOutputStream().write(buffer, 0, length);
					length = in.read(buffer);
					this.gate.await();
				}
			}
			catch (SocketException | InterruptedException ex) {
				// One of the two sides, or the proxy, has ended.
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
