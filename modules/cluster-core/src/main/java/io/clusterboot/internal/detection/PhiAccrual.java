package io.clusterboot.internal.detection;

import java.time.Duration;

import io.clusterboot.settings.FailureDetectorSettings;

/**
 * The phi accrual failure detector for one subject (Hayashibara, Defago, Yared, Katayama:
 * SRDS 2004). Phi rates how unlikely the current silence is, given the intervals between
 * earlier heartbeats, which are assumed to be normally distributed. The tail of the
 * distribution is approximated by a logistic function (Bowling, Khasawneh, Kaewkuekool,
 * Cho: JIEM 2(1), 2009). Times are monotonic ms.
 */
public final class PhiAccrual {

	private static final int WINDOW = 64;

	private final long[] intervals = new long[WINDOW];

	private final double expected;

	private final double minDeviation;

	private final double suspicionDeviations;

	private int samples;

	private long sum;

	private long squares;

	private long last;

	private long lastBeat;

	/**
	 * Creates a detector. It starts with the configured interval and a deviation of a
	 * quarter of it.
	 * @param settings the interval, the threshold and the minimum deviation
	 * @param now the time, at which the subject counts as alive
	 */
	public PhiAccrual(FailureDetectorSettings settings, long now) {
		this.expected = settings.heartbeatInterval().toMillis();
		this.minDeviation = settings.minDeviation().toMillis();
		this.suspicionDeviations = deviationsAt(settings.threshold());
		this.last = now;
		this.lastBeat = now;
		long interval = settings.heartbeatInterval().toMillis();
		add(interval - interval / 4);
		add(interval + interval / 4);
	}

	/**
	 * Records a heartbeat: the subject has answered a probe or sent one.
	 * @param now the time
	 */
	public void heartbeat(long now) {
		heartbeat(now - this.lastBeat, now);
	}

	/**
	 * Records a frame that replaces a heartbeat, and may come more often than one. It
	 * never shortens the expected interval, as heartbeats can take over at any time.
	 * @param now the time
	 */
	public void replaceHeartbeat(long now) {
		heartbeat(Math.max((long) this.expected, now - this.lastBeat), now);
	}

	/**
	 * Expects heartbeats again after a time without them.
	 * @param since the time from which silence counts
	 */
	public void resume(long since) {
		touch(since);
		this.lastBeat = this.last;
	}

	private void heartbeat(long interval, long now) {
		this.lastBeat = now;
		// extra probes and excluded pauses do not represent the usual interval
		if (interval >= this.expected / 2 && interval <= this.expected * 4) {
			add(interval);
		}
		touch(now);
	}

	/**
	 * Records another sign of life.
	 * @param now the time
	 */
	public void touch(long now) {
		this.last = Math.max(this.last, now);
	}

	/**
	 * Excludes a pause of the observer from the silence.
	 * @param pause the length of the pause in ms
	 * @param now the time
	 */
	public void excludePause(long pause, long now) {
		this.last = Math.min(now, this.last + pause);
		this.lastBeat = Math.min(now, this.lastBeat + pause);
	}

	/**
	 * Returns the time of the last sign of life.
	 * @return the time
	 */
	public long last() {
		return this.last;
	}

	/**
	 * Returns how suspicious the current silence is.
	 * @param now the time
	 * @param pause the acceptable silence beyond the mean interval
	 * @return phi; a threshold of p leads to a false suspicion in about one of 10^p cases
	 */
	public double phi(long now, Duration pause) {
		double deviations = (now - this.last - mean() - pause.toMillis()) / deviation();
		return phi(deviations);
	}

	/**
	 * Returns when phi reaches the threshold without another sign of life.
	 * @param pause the acceptable silence beyond the mean interval, in ms
	 * @return the time
	 */
	public long suspicionAt(long pause) {
		return this.last + (long) Math.ceil(mean() + pause + this.suspicionDeviations * deviation());
	}

	private void add(long interval) {
		int place = this.samples % WINDOW;
		if (this.samples >= WINDOW) {
			this.sum -= this.intervals[place];
			this.squares -= this.intervals[place] * this.intervals[place];
		}
		this.intervals[place] = interval;
		this.sum += interval;
		this.squares += interval * interval;
		this.samples = (this.samples < 2 * WINDOW) ? this.samples + 1 : WINDOW + place + 1;
	}

	private double mean() {
		return (double) this.sum / Math.min(this.samples, WINDOW);
	}

	private double deviation() {
		double mean = mean();
		double variance = (double) this.squares / Math.min(this.samples, WINDOW) - mean * mean;
		return Math.max(this.minDeviation, Math.sqrt(Math.max(0, variance)));
	}

	private static double phi(double deviations) {
		double e = Math.exp(-deviations * (1.5976 + 0.070566 * deviations * deviations));
		return (deviations > 0) ? -Math.log10(e / (1 + e)) : -Math.log10(1 - 1 / (1 + e));
	}

	/** Inverts the monotonic function phi by bisection. */
	private static double deviationsAt(double threshold) {
		double low = -10;
		double high = 20;
		for (int i = 0; i < 60; i++) {
			double middle = (low + high) / 2;
			if (phi(middle) < threshold) {
				low = middle;
			}
			else {
				high = middle;
			}
		}
		return high;
	}

}
