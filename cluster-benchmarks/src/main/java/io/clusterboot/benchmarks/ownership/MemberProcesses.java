package io.clusterboot.benchmarks.ownership;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.clusterboot.benchmarks.ownership.SingletonMember.Event;

/**
 * Members that run in processes of their own, and the events that they report.
 */
final class MemberProcesses implements AutoCloseable {

	private static final int TIMEOUT_SECONDS = 120;

	private final List<Process> processes = new ArrayList<>();

	/**
	 * The reports of all members, which may arrive in another order than they were sent.
	 */
	private final Map<Event, BlockingQueue<Report>> reports = new EnumMap<>(Event.class);

	MemberProcesses() {
		for (Event event : Event.values()) {
			this.reports.put(event, new LinkedBlockingQueue<>());
		}
	}

	/**
	 * Starts a member with the class path of this process.
	 * @param main the main class
	 * @param port the port of the member, which is its first argument
	 * @param arguments the other arguments
	 * @return the member
	 * @throws IOException if the process cannot be started
	 */
	Member start(Class<?> main, int port, String... arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
						System.getProperty("java.class.path"), main.getName(), Integer.toString(port)));
		command.addAll(List.of(arguments));
		Member member = new Member(port,
				new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
		this.processes.add(member.process());
		Thread reader = new Thread(() -> read(member), "member-" + port);
		reader.setDaemon(true);
		reader.start();
		return member;
	}

	private void read(Member member) {
		try (BufferedReader lines = member.process().inputReader()) {
			lines.lines().forEach((line) -> {
				String[] words = line.split(" ", 2);
				queue(Event.valueOf(words[0])).add(new Report(member, Long.parseLong(words[1])));
			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Waits for the next report of an event from any member.
	 * @param event the event
	 * @return the report
	 * @throws InterruptedException if the thread is interrupted
	 * @throws TimeoutException if no member reports the event
	 */
	Report next(Event event) throws InterruptedException, TimeoutException {
		Report report = queue(event).poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
		if (report == null) {
			throw new TimeoutException("No member has reported " + event + " in " + TIMEOUT_SECONDS + " s");
		}
		return report;
	}

	private BlockingQueue<Report> queue(Event event) {
		return Objects.requireNonNull(this.reports.get(event));
	}

	/** Kills all members, and waits until their ports are free. */
	@Override
	public void close() {
		this.processes.forEach((process) -> process.toHandle().destroyForcibly());
		this.processes.forEach((process) -> process.onExit().join());
	}

	/** A member and its process. */
	record Member(int port, Process process) {
	}

	/** A member has reported an event at a time in µs. */
	record Report(Member member, long micros) {
	}

}
