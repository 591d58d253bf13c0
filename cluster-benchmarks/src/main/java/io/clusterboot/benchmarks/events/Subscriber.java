package io.clusterboot.benchmarks.events;

/**
 * The listener of all systems. It checks that each message is the next one.
 */
final class Subscriber {

	private final Scoreboard scoreboard;

	private final int number;

	private long expected;

	private long faults;

	Subscriber(Scoreboard scoreboard, int number) {
		this.scoreboard = scoreboard;
		this.number = number;
	}

	void onMessage(byte[] message) {
		long sequence = Messages.sequence(message);
		int index = Messages.index(sequence);
		if (Messages.isTimed(message)) {
			this.scoreboard.setArrival(this.number, index, Scoreboard.nowMicros());
		}
		boolean startsSeries = index == 0 && sequence > this.expected;
		if (sequence != this.expected && !startsSeries) {
			this.scoreboard.setFaults(this.number, ++this.faults);
		}
		this.expected = Math.max(this.expected, sequence + 1);
		this.scoreboard.setProgress(this.number, this.expected);
	}

}
