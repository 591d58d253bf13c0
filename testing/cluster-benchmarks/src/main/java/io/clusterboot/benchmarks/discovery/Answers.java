package io.clusterboot.benchmarks.discovery;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The answers to consecutive requests, without a gap.
 *
 * @param all the answers, in the order of their requests
 */
record Answers(List<Answer> all) {

	long failed() {
		return this.all.stream().filter(Answer::failed).count();
	}

	/** Returns when the last request that has failed was sent. */
	OptionalLong lastFailure() {
		return this.all.stream().filter(Answer::failed).mapToLong(Answer::sent).max();
	}

	/** Returns when the last request was sent, or 0 if there is none. */
	long end() {
		return this.all.isEmpty() ? 0 : this.all.get(this.all.size() - 1).sent();
	}

	/**
	 * Returns whether the latest requests have succeeded for some time, and have taken
	 * each of the routes and no other. So an instance that is not used yet cannot pass
	 * for a healthy one.
	 */
	boolean areSteady(Duration quiet, Set<String> routes) {
		long from = end() - quiet.toMillis();
		if (this.all.isEmpty() || this.all.get(0).sent() > from) {
			return false;
		}
		List<Answer> latest = this.all.stream().filter((answer) -> answer.sent() >= from).toList();
		return latest.stream().noneMatch(Answer::failed)
				&& latest.stream().map(Answer::text).collect(Collectors.toSet()).equals(routes);
	}

}
