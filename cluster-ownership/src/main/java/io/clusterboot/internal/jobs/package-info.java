/**
 * What the members know of their jobs, without Spring. The package {@code ownership}
 * decides which member is the owner, {@code jobs.schedule} when a run is due, and
 * {@code spring.jobs} runs the code.
 * <p>
 * A job has a {@link io.clusterboot.internal.jobs.Timetable} for each of its schedules,
 * and its {@code Tenure} saves their records in the checkpoint. The code of a run finds
 * its token through {@code CurrentRun}.
 * <p>
 * Jobs send {@link io.clusterboot.internal.jobs.JobReports} to the {@code JobBoard},
 * which holds what each member knows of their owners, their next runs and their last
 * runs. Operators read it, and send commands, through
 * {@link io.clusterboot.internal.jobs.ClusterJobs}.
 */
@NullMarked
package io.clusterboot.internal.jobs;

import org.jspecify.annotations.NullMarked;
