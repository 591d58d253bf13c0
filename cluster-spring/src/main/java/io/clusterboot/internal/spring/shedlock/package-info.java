/**
 * Locks for ShedLock.
 */
@NullMarked
package io.clusterboot.internal.spring.shedlock;

import org.jspecify.annotations.NullMarked;
