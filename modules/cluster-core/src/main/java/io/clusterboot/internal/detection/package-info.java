/**
 * The rules of failure detection.
 * <p>
 * A single observer cannot distinguish a crashed member from a broken link or a pause of
 * its own. It therefore suspects a silent subject
 * ({@link io.clusterboot.internal.detection.PhiAccrual}), asks other members to probe it,
 * and then accuses it in its observation row. Each node derives the same
 * {@link io.clusterboot.internal.detection.Verdict} from the rows of all observers.
 * {@link io.clusterboot.internal.detection.LocalHealth},
 * {@link io.clusterboot.internal.time.Lateness} and
 * {@link io.clusterboot.internal.detection.PauseGuard} keep a node with problems of its
 * own from accusing others.
 */
@NullMarked
package io.clusterboot.internal.detection;

import org.jspecify.annotations.NullMarked;
