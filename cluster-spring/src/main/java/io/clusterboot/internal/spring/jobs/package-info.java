/**
 * Runs the jobs of a singleton that this member owns, and shows all jobs of the cluster.
 * The package {@code ownership} decides which member is the owner, and {@code schedule}
 * when a run is due.
 * <p>
 * {@link io.clusterboot.internal.spring.jobs.SingletonJobs} makes a {@code Job} of each
 * {@code JobDefinition}. A job has a {@code Timetable} for each of its schedules, and its
 * {@code Tenure} saves their records in the checkpoint. The code of a run finds its token
 * through the package {@code run}, on which the public API depends.
 * <p>
 * Jobs send {@link io.clusterboot.internal.spring.jobs.JobReports} to the
 * {@code JobBoard}, which holds what each member knows of their owners, their next runs
 * and their last runs. Operators read it, and send commands, through
 * {@link io.clusterboot.internal.spring.jobs.ClusterJobs}.
 */
@NullMarked
package io.clusterboot.internal.spring.jobs;

import org.jspecify.annotations.NullMarked;
