/**
 * Measures the load of this node and reports it to the other members.
 */
@NullMarked
package io.clusterboot.internal.load;

import org.jspecify.annotations.NullMarked;
