package io.clusterboot.internal.stores.lease;

import java.time.Duration;
import java.util.List;

import io.clusterboot.DeputyLeaseStore;

/**
 * What a {@link DeputyLeaseStore} keeps in addition to a {@link Lease}.
 *
 * @param version the version of the entry
 * @param deputies the ids of the deputies, separated by spaces
 * @param shortLeft the time until the short expiry
 * @param tokenBound the bound for fencing tokens
 * @param keysFree whether a release has stated that all keys are free
 */
public record Addition(long version, String deputies, Duration shortLeft, long tokenBound, boolean keysFree) {

	/** The version of the format in which this build stores an addition. */
	public static final int FORMAT = 1;

	static Addition of(DeputyLeaseStore.Entry entry) {
		return new Addition(entry.version(), String.join(" ", entry.deputies()), entry.shortLease(), entry.tokenBound(),
				false);
	}

	/**
	 * Returns what remains of an addition that was written for an earlier state of the
	 * lease.
	 */
	public static Addition outdated(long version, long tokenBound, Lease lease) {
		return new Addition(version, "", lease.left(), tokenBound, false);
	}

	/**
	 * Fails for the format of a newer build, whose leader may rely on rules that this one
	 * does not know.
	 */
	public static void requireKnownFormat(long format, String place) {
		if (format != FORMAT) {
			throw new IllegalStateException(place + " has format " + format + ", but this member knows only format "
					+ FORMAT + ". Update this member");
		}
	}

	/** Returns this addition as it is some time later. */
	public Addition after(Duration time) {
		return new Addition(this.version, this.deputies, this.shortLeft.minus(time), this.tokenBound, this.keysFree);
	}

	List<String> deputyList() {
		return this.deputies.isEmpty() ? List.of() : List.of(this.deputies.split(" "));
	}

}
