package io.clusterboot.simulator.schedule;

/**
 * A fault and when it happens, in virtual ms.
 *
 * @param fault the fault
 * @param at the time since the start of the run
 * @param duration the duration; 0 for a fault without duration, or until the end of the
 * run
 * @param every the time from one repetition to the next; 0 for a single occurrence
 * @param times the number of repetitions; 0 for as many as fit into the run
 */
public record TimedFault(Fault fault, long at, long duration, long every, int times) {

	/**
	 * Creates a fault that happens once.
	 * @param fault the fault
	 * @param at the time in ms
	 * @param duration the duration in ms; 0 until the end of the run
	 * @return the timed fault
	 */
	public static TimedFault once(Fault fault, long at, long duration) {
		return new TimedFault(fault, at, duration, 0, 0);
	}

	void check() {
		if (this.duration > 0 && !this.fault.lasts()) {
			throw new InvalidScheduleException(
					"'" + this.fault.kind() + "' happens at one moment and does not support 'for'");
		}
		if (this.times > 0 && this.every == 0) {
			throw new InvalidScheduleException("'times' needs 'every'");
		}
		if (this.every > 0 && this.fault.lasts() && (this.duration == 0 || this.duration > this.every)) {
			throw new InvalidScheduleException("a repeated fault needs a 'for' that is not longer than 'every'");
		}
	}

	/**
	 * Returns the fault as in a schedule.
	 * @return one line of YAML
	 */
	@Override
	public String toString() {
		return FaultFormat.write(this).toString();
	}

}
