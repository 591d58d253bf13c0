/**
 * Runs the state machines of entities with threads, clocks and messages.
 * <p>
 * {@code EntityRuntime} is the entry. A call passes {@code EntityCaller}, an
 * {@code EntityNetwork}, {@code EntityHost} and its {@code TypeHost}.
 * {@code EntityWorkers} then run it on an {@code EntityInstance}. Rules belong in the
 * package {@code protocol}.
 */
@NullMarked
package io.clusterboot.internal.entities;

import org.jspecify.annotations.NullMarked;
