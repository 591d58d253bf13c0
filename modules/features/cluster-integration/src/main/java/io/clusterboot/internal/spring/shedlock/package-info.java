/**
 * Lets ShedLock use the locks of the cluster instead of a table.
 * {@code ClusterLockProvider} keeps each lock for the times that ShedLock asks for. A
 * member that has waited for its first leader must not repeat what others have run
 * meanwhile, so its {@code Backlog} tells how late each job is.
 */
@NullMarked
package io.clusterboot.internal.spring.shedlock;

import org.jspecify.annotations.NullMarked;
