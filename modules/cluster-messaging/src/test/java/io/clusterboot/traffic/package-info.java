/**
 * Tests of messages between real processes that are killed, paused and terminated.
 */
@NullMarked
package io.clusterboot.traffic;

import org.jspecify.annotations.NullMarked;
