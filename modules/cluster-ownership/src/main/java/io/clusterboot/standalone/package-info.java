/**
 * A member of a cluster in an application without Spring.
 */
@NullMarked
package io.clusterboot.standalone;

import org.jspecify.annotations.NullMarked;
