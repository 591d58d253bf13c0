package io.clusterboot.internal.jobs.schedule;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

import org.jspecify.annotations.Nullable;

/**
 * The record of one schedule in a {@link RunLedger}, and what identifies this schedule.
 * Names are kept as digests, so that their length and their characters do not matter.
 */
final class LedgerEntry {

	/** Stands for the digest of a value that a {@link StoredV1Run} does not have. */
	static final String UNKNOWN = "";

	/** Two of 5,000 names have the same digest with a chance of 1 in 20 million. */
	private static final int DIGEST_BYTES = 6;

	String method;

	String bean;

	String definition;

	Duration interval;

	RunRecord record;

	/** When an owner first did not have the schedule; null if the last owner had it. */
	@Nullable Instant goneAt;

	/** The schedule of this member that uses the entry; null for none. */
	@Nullable Schedule schedule;

	/** When this member cancelled the schedule; null if it did not. */
	@Nullable Instant cancelledAt;

	LedgerEntry(String method, String bean, String definition, Duration interval, RunRecord record) {
		this.method = method;
		this.bean = bean;
		this.definition = definition;
		this.interval = interval;
		this.record = record;
	}

	boolean isExpired(Instant now) {
		Instant unusedSince = (this.goneAt != null) ? this.goneAt : this.cancelledAt;
		return unusedSince != null && now.isAfter(unusedSince.plus(this.interval));
	}

	static String digest(String text) {
		try {
			byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
			return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, DIGEST_BYTES));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Each JVM has SHA-256", ex);
		}
	}

}
