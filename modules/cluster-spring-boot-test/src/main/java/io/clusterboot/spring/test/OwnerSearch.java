package io.clusterboot.spring.test;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Member;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.ownership.OwnedKey;

/**
 * Asks the leader of a {@link TestCluster} for the owner of a job, and keeps the last
 * answer for the message of a failure.
 */
final class OwnerSearch {

	private static final long ANSWER_TIMEOUT_S = 5;

	private final String job;

	private String lastAnswer = "there is no leader";

	OwnerSearch(String job) {
		this.job = job;
	}

	/** The leader still lists a lost owner until its lease has ended. */
	Optional<TestMember> find(List<TestMember> running) {
		return running.stream()
			.filter((member) -> member.cluster().isLeader())
			.flatMap((leader) -> askForJobs(leader).stream()
				.filter((owned) -> owned.key().equals(this.job)
						&& leader.cluster().state().member(owned.owner()).filter(Member::reachable).isPresent()))
			.flatMap((owned) -> running.stream().filter((member) -> member.address().equals(owned.owner())))
			.findFirst();
	}

	private List<OwnedKey> askForJobs(TestMember leader) {
		try {
			List<OwnedKey> jobs = leader.getBean(OwnershipServices.class)
				.ownership()
				.owners()
				.orTimeout(ANSWER_TIMEOUT_S, TimeUnit.SECONDS)
				.join()
				.stream()
				.filter((owned) -> !owned.lock())
				.toList();
			this.lastAnswer = "the leader lists "
					+ jobs.stream().map((job) -> job.key() + " on " + job.owner()).toList();
			return jobs;
		}
		catch (CompletionException ex) {
			// a new leader first collects the claims of the members
			this.lastAnswer = "the leader fails with " + ex.getCause();
			return List.of();
		}
	}

	String describe() {
		return "No running member owns the job '" + this.job + "' (" + this.lastAnswer + ")";
	}

}
