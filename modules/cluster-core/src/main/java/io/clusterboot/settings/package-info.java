/**
 * The settings of a member. Create them with
 * {@link io.clusterboot.settings.ClusterSettings}.
 */
@NullMarked
package io.clusterboot.settings;

import org.jspecify.annotations.NullMarked;
