package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

public final class Ports {

	private static final Set<Integer> used = new HashSet<>();

	/** A JVM locks the byte at the number of each of its ports, until it ends. */
	private static final FileChannel reservations = openReservations();

	private Ports() {
	}

	/**
	 * Returns a free port that this method has not returned before, in any JVM that still
	 * runs. It is below the ports that the system assigns to clients, so it stays free
	 * while its process restarts.
	 */
	public static synchronized int free() {
		int port = 20_000 + (int) (ProcessHandle.current().pid() * 131 % 8_000);
		while (!used.add(port) || !reserve(port) || !isFree(port)) {
			port = (port < 31_000) ? port + 1 : 20_000;
		}
		return port;
	}

	/**
	 * Returns whether a process, or another one in its network namespace, listens on a
	 * port. Reads this from the kernel, because a connection would disturb measurements.
	 */
	public static boolean isListening(Process process, int port) {
		Path tables = Path.of("/proc", String.valueOf(process.pid()), "net");
		String listening = ":%04X ".formatted(port);
		return Stream.of(tables.resolve("tcp"), tables.resolve("tcp6"))
			.filter(Files::exists)
			.flatMap((table) -> lines(table).stream())
			.anyMatch((line) -> isListener(line.trim(), listening));
	}

	// The columns are sl, local_address, rem_address and st. 0A is LISTEN.
	private static boolean isListener(String line, String port) {
		String[] columns = line.split("\\s+", 5);
		return columns.length > 3 && (columns[1] + " ").endsWith(port) && columns[3].equals("0A");
	}

	private static List<String> lines(Path table) {
		try {
			return Files.readAllLines(table);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static FileChannel openReservations() {
		try {
			return FileChannel.open(FileMutex.sharedFile("ports"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean reserve(int port) {
		try {
			return reservations.tryLock(port, 1, false) != null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean isFree(int port) {
		try (ServerSocket socket = new ServerSocket()) {
			socket.setReuseAddress(true);
			socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
