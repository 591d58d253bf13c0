/**
 * When the runs of a job, a named task or an entity are due, across changes of its owner
 * and of its code. All types are pure: they get the time as an argument. In reading
 * order: {@link io.clusterboot.internal.jobs.schedule.RunRecord} is what the members
 * remember of a schedule, a {@link io.clusterboot.internal.jobs.schedule.SchedulePolicy}
 * derives the next run from it, and the
 * {@link io.clusterboot.internal.jobs.schedule.RunLedger} finds the record of each
 * schedule in the checkpoint of a singleton.
 */
@NullMarked
package io.clusterboot.internal.jobs.schedule;

import org.jspecify.annotations.NullMarked;
