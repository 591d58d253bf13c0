/**
 * Runs the jobs of a singleton that this member owns, on the schedulers of Spring.
 * {@link io.clusterboot.internal.spring.jobs.SingletonJobs} makes a {@code Job} of each
 * {@code JobDefinition}. A job decides what is due next, and sets a timer through a
 * {@code ScheduledCall}. When the timer fires, a {@code Run} gets the confirmation of the
 * leader, does the work, and records it. If only a trigger of the application knows the
 * times, the job gets each one from an {@code ApplicationTrigger}, which
 * {@code SpareThreads} ask while the scheduler is busy. The rules and the records of jobs
 * are in {@code io.clusterboot.internal.jobs}.
 */
@NullMarked
package io.clusterboot.internal.spring.jobs;

import org.jspecify.annotations.NullMarked;
