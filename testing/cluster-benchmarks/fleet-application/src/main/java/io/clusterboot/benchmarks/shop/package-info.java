/**
 * The application whose replicas the command {@code fleet} runs. It uses only what the
 * last release has, so that it also runs with the modules of that release.
 */
@NullMarked
package io.clusterboot.benchmarks.shop;

import org.jspecify.annotations.NullMarked;
