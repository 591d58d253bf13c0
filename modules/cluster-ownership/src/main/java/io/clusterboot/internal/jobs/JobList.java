package io.clusterboot.internal.jobs;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.clusterboot.Member;
import io.clusterboot.internal.jobs.v1.JobDescription;
import io.clusterboot.internal.jobs.v1.JobRelation;
import io.clusterboot.internal.jobs.v1.JobUpdate;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that a member has, and which of them it can run. The metadata of the member
 * has only their digest. Replicas have equal lists, so they need not tell each other.
 */
final class JobList {

	/** The key of the metadata. Its value is empty if the member sends its jobs. */
	static final String KEY = "clusterboot.jobs";

	private static final Pattern VALUE = Pattern.compile("([0-9a-f]{16}),([0-9a-f]{16})");

	private final SortedMap<String, JobUpdate> jobs = new TreeMap<>();

	private final String digest;

	JobList(Collection<JobUpdate> jobs) {
		jobs.forEach((job) -> this.jobs.put(job.getName(), job));
		StringBuilder text = new StringBuilder();
		this.jobs.forEach((name, job) -> {
			JobDescription description = job.getDescription();
			List.of(name, description.getSingleton(), description.getRole(), description.getApplication())
				.forEach((part) -> text.append(part.length()).append(':').append(part));
			text.append(job.getRelationValue()).append(';');
		});
		UUID hash = UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8));
		this.digest = HexFormat.of().toHexDigits(hash.getMostSignificantBits() ^ hash.getLeastSignificantBits());
	}

	String digest() {
		return this.digest;
	}

	Map<String, JobUpdate> jobs() {
		return this.jobs;
	}

	JobRelation relation(String name) {
		return this.jobs.getOrDefault(name, JobUpdate.getDefaultInstance()).getRelation();
	}

	/** Returns the list of the same member while it stops. */
	JobList stopped() {
		return new JobList(this.jobs.values()
			.stream()
			.map((job) -> job.toBuilder().setRelation(JobRelation.JOB_RELATION_HAS).build())
			.toList());
	}

	/**
	 * What the metadata of a member says.
	 *
	 * @param digest that of its list
	 * @param memberStarted see {@link JobDescription}
	 */
	record Reference(String digest, long memberStarted) {

		static @Nullable Reference of(Member member) {
			Matcher value = VALUE.matcher(member.metadata().getOrDefault(KEY, ""));
			return value.matches() ? new Reference(value.group(1), HexFormat.fromHexDigitsToLong(value.group(2)))
					: null;
		}

		/** Its length is fixed, and has its own room in the metadata. */
		String text() {
			return this.digest + "," + HexFormat.of().toHexDigits(this.memberStarted);
		}

	}

}
