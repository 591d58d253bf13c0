/**
 * Runs the jobs of a singleton that this member owns, on the schedulers of Spring.
 * {@link io.clusterboot.internal.spring.jobs.SingletonJobs} makes a {@code Job} of each
 * {@code JobDefinition}, and a {@code ScheduledCall} hands a run to its scheduler. The
 * rules and the records of jobs are in {@code io.clusterboot.internal.jobs}.
 */
@NullMarked
package io.clusterboot.internal.spring.jobs;

import org.jspecify.annotations.NullMarked;
