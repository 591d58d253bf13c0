/**
 * The rules by which the primary group declares members DOWN: how long members must be
 * unreachable ({@link io.clusterboot.internal.downing.StabilityClock}), and which members
 * to remove if reachable members cannot reach each other
 * ({@link io.clusterboot.internal.downing.IndirectlyConnected}).
 */
@NullMarked
package io.clusterboot.internal.downing;

import org.jspecify.annotations.NullMarked;
