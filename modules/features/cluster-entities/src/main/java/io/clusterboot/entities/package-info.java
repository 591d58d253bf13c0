/**
 * Entities: one object for each id in the cluster, which handles one call at a time.
 */
@NullMarked
package io.clusterboot.entities;

import org.jspecify.annotations.NullMarked;
