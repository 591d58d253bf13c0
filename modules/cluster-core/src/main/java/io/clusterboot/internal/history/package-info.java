/**
 * The last changes and decisions of the cluster, as the endpoint shows them.
 * {@code HistoryRecorder} derives entries from events, and
 * {@link io.clusterboot.internal.history.History} keeps them.
 */
@NullMarked
package io.clusterboot.internal.history;

import org.jspecify.annotations.NullMarked;
