package io.clusterboot.internal.jobs;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.clusterboot.internal.jobs.v1.JobCheckpoint;
import org.jspecify.annotations.Nullable;

/**
 * The last known checkpoint of each singleton with jobs. A new leader learns checkpoints
 * only from the members that claim the singleton, and all of them may be restarting.
 */
final class CheckpointCopies {

	private static final Comparator<JobCheckpoint> ORDER = Comparator.comparingLong(JobCheckpoint::getToken)
		.thenComparingLong(JobCheckpoint::getRevision);

	private final Map<String, JobCheckpoint> copies = new HashMap<>();

	/** Records a checkpoint of this member. */
	void write(String singleton, long token, String text) {
		JobCheckpoint known = this.copies.get(singleton);
		merge(JobCheckpoint.newBuilder()
			.setSingleton(singleton)
			.setToken(token)
			.setRevision((known != null) ? known.getRevision() + 1 : 0)
			.setText(text)
			.build());
	}

	void merge(JobCheckpoint copy) {
		this.copies.merge(copy.getSingleton(), copy,
				(known, other) -> (ORDER.compare(other, known) > 0) ? other : known);
	}

	@Nullable JobCheckpoint get(String singleton) {
		return this.copies.get(singleton);
	}

	Set<String> singletons() {
		return Set.copyOf(this.copies.keySet());
	}

	void remove(String singleton) {
		this.copies.remove(singleton);
	}

}
