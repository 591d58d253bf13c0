/**
 * The services behind the gateway of the command {@code discovery}.
 */
@NullMarked
package io.clusterboot.benchmarks.services;

import org.jspecify.annotations.NullMarked;
