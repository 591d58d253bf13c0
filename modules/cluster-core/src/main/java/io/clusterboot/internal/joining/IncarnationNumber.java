package io.clusterboot.internal.joining;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The numbers of incarnations. The first number of a process is its wall clock in ms,
 * followed by 16 zero bits, so that a restarted process has a higher one than the process
 * before it. Later numbers rise by less than 1 ms. So a number never equals that of
 * another process, unless a clock was set back to the same ms.
 */
public final class IncarnationNumber {

	private static final int SPREAD = 1 << 16;

	private static final long HOUR = at(Duration.ofHours(1).toMillis());

	private IncarnationNumber() {
	}

	/**
	 * Returns the number of a time.
	 * @param wallClock the wall clock in ms
	 * @return the lowest number of this time
	 */
	public static long at(long wallClock) {
		return wallClock * SPREAD;
	}

	/**
	 * Returns a random higher number: another cluster may have counted up from the same
	 * one, and two nodes must not share a number.
	 * @param number a number
	 * @param random the source of random numbers
	 * @return a number that is higher by up to 1 ms
	 */
	public static long above(long number, RandomGenerator random) {
		return Math.min(Long.MAX_VALUE - SPREAD, number) + 1 + random.nextInt(SPREAD);
	}

	/**
	 * Returns the number of a process whose clock was set back. The present one rises by
	 * whole hours, so that it mostly also exceeds later incarnations that only some
	 * members know.
	 * @param number the present number
	 * @param floor the highest known number of the address
	 * @param random the source of random numbers
	 * @return a number that is higher than both
	 */
	public static long raised(long number, long floor, RandomGenerator random) {
		long hours = (floor - number) / HOUR + 1;
		boolean overflows = floor > Long.MAX_VALUE - HOUR;
		return above(overflows ? floor : number + hours * HOUR, random);
	}

}
