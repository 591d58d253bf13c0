/**
 * The server of Eureka for the command {@code discovery}.
 */
@NullMarked
package io.clusterboot.benchmarks.registry;

import org.jspecify.annotations.NullMarked;
