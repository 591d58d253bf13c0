/**
 * Auto-configuration for ShedLock.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.shedlock;

import org.jspecify.annotations.NullMarked;
