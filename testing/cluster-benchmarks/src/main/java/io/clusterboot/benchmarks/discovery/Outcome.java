package io.clusterboot.benchmarks.discovery;

import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;

/**
 * One line of the raw results.
 *
 * @param system the contender
 * @param event what happened to the instances
 * @param requests how many requests were sent from the start of the event to the end of
 * its observation
 * @param failed how many of them failed
 * @param lastFailureMillis when the last of those was sent, from the start of the event;
 * null if none failed
 * @param observedMillis how long the event was observed
 * @param recovered whether the answers became steady before the limit
 */
record Outcome(Contender system, Event event, int requests, long failed, @Nullable Long lastFailureMillis,
		long observedMillis, boolean recovered) {

	static Outcome of(Contender system, Event event, long start, Answers answers, boolean recovered) {
		OptionalLong last = answers.lastFailure();
		return new Outcome(system, event, answers.all().size(), answers.failed(),
				last.isPresent() ? last.getAsLong() - start : null, answers.end() - start, recovered);
	}

}
