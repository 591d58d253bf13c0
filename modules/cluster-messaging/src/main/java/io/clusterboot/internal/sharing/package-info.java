/**
 * Carries what a member knows about itself to the others. A feature shows a small value
 * all the time with {@link io.clusterboot.internal.sharing.SharedState}, as
 * {@code ProblemSharing} does, or answers the {@code Question} of an operator with
 * {@code Finding}s. {@code HistorySharing} gives all members the same history.
 */
@NullMarked
package io.clusterboot.internal.sharing;

import org.jspecify.annotations.NullMarked;
