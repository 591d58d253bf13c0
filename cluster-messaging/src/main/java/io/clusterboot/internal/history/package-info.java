/**
 * Shares the history of the cluster between its members.
 */
@NullMarked
package io.clusterboot.internal.history;

import org.jspecify.annotations.NullMarked;
