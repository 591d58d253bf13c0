/**
 * The gateway that receives the requests of the command {@code discovery}.
 */
@NullMarked
package io.clusterboot.benchmarks.gateway;

import org.jspecify.annotations.NullMarked;
