/** Processes that own singletons and locks in a simulated cluster. */
@NullMarked
package io.clusterboot.simulator.ownership;

import org.jspecify.annotations.NullMarked;
