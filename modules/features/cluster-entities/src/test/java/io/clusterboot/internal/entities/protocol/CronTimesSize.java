package io.clusterboot.internal.entities.protocol;

/** Lets the tests of the wire read the size with which the protocol plans. */
public final class CronTimesSize {

	private CronTimesSize() {
	}

	public static int of(CronTimes times) {
		return times.bytes();
	}

}
