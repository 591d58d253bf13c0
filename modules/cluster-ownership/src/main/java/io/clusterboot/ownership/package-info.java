/**
 * Singletons and locks: work that one member of the cluster does at a time.
 */
@NullMarked
package io.clusterboot.ownership;

import org.jspecify.annotations.NullMarked;
