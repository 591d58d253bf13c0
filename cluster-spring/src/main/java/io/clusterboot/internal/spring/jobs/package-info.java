/**
 * What each member knows of the jobs of the cluster: their owners, their next runs and
 * their last runs. Operators read it, and send commands, through
 * {@link io.clusterboot.internal.spring.jobs.ClusterJobs}. Nothing here decides whether a
 * job runs.
 */
@NullMarked
package io.clusterboot.internal.spring.jobs;

import org.jspecify.annotations.NullMarked;
