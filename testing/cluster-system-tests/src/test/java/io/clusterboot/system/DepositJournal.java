package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.system.Deposit.Outcome;

/**
 * The file to which all replicas append what happens to their {@link Accounts}. A line
 * has the process, the time, the event and its details.
 */
final class DepositJournal {

	private final AppendedLines lines;

	private final List<Deposit> deposits = new ArrayList<>();

	private final Map<String, Integer> indexesOfOpen = new HashMap<>();

	private final Map<Long, Instant> signsOfLife = new HashMap<>();

	private final NavigableSet<Instant> passivations = new TreeSet<>();

	private int fencedWrites;

	DepositJournal(Path file) {
		this.lines = new AppendedLines(file);
	}

	/**
	 * Returns the deposits in the order of their start. The next call changes the list.
	 */
	List<Deposit> deposits() {
		read();
		return Collections.unmodifiableList(this.deposits);
	}

	NavigableSet<Instant> passivationsSince(Instant time) {
		read();
		return new TreeSet<>(this.passivations.tailSet(time));
	}

	int fencedWrites() {
		read();
		return this.fencedWrites;
	}

	private void read() {
		this.lines.read().forEach((line) -> onLine(line.split(" ", 5)));
		for (int index : this.indexesOfOpen.values()) {
			Deposit open = this.deposits.get(index);
			this.deposits.set(index, open.at(this.signsOfLife.get(open.caller()), Outcome.OPEN, ""));
		}
	}

	private void onLine(String[] fields) {
		long process = Long.parseLong(fields[0]);
		Instant time = Instant.parse(fields[1]);
		this.signsOfLife.put(process, time);
		switch (fields[2]) {
			case "PASSIVATED" -> this.passivations.add(time);
			case "FENCED" -> this.fencedWrites++;
			case "BEGUN" -> {
				this.indexesOfOpen.put(fields[3], this.deposits.size());
				this.deposits
					.add(new Deposit(fields[3], process, Instant.parse(fields[4]), time, time, Outcome.OPEN, ""));
			}
			default -> {
				int index = this.indexesOfOpen.remove(fields[3]);
				this.deposits.set(index, this.deposits.get(index).at(time, Outcome.valueOf(fields[2]), fields[4]));
			}
		}
	}

	/** Writes the records of one process. */
	static final class Recorder {

		private static final long PROCESS = ProcessHandle.current().pid();

		/** Starts at the time, because a later process may have the same id. */
		private final AtomicLong number = new AtomicLong(System.currentTimeMillis());

		private final LineAppender file;

		Recorder(String file) throws IOException {
			this.file = new LineAppender(file);
		}

		/** Returns the id of the new deposit. */
		String onBegun(Instant due) {
			String deposit = PROCESS + "-" + this.number.incrementAndGet();
			append("BEGUN " + deposit + " " + due);
			return deposit;
		}

		void onAnswered(String deposit, Outcome outcome, long host) {
			append(outcome + " " + deposit + " " + host);
		}

		void onFailed(String deposit, RuntimeException failure) {
			append(Outcome.of(failure) + " " + deposit + " " + failure.toString().replaceAll("\\R", " "));
		}

		void onPassivated() {
			append("PASSIVATED");
		}

		void onFenced() {
			append("FENCED");
		}

		private void append(String event) {
			this.file.append(Instant.now() + " " + event);
		}

	}

}
