package io.clusterboot.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * A proxy that accepts connections for a dead process. Its arguments are an address, a
 * port, and whether it closes each connection or keeps it open in silence.
 */
public final class Sidecar {

	private Sidecar() {
	}

	public static void main(String[] args) throws IOException {
		List<Socket> open = new ArrayList<>();
		try (ServerSocket server = new ServerSocket(Integer.parseInt(args[1]), 0, InetAddress.getByName(args[0]))) {
			while (!server.isClosed()) {
				open.add(server.accept());
				if (Boolean.parseBoolean(args[2])) {
					open.remove(0).close();
				}
			}
		}
	}

}
