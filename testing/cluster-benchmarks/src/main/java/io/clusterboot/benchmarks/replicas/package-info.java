/**
 * Measures what applications run: replicas in separate processes that use Spring beans.
 * {@code ReplicasCommand} starts a {@code Deployment} of each {@code Contender}. In each
 * turn, one {@code Replica} runs one of the {@code Loads} that its beans have added.
 * <p>
 * To add a measure, add a {@code Measure} and its load in {@code Loads}. The replicas
 * also run on the jars of the release, so they use only its public API.
 */
@NullMarked
package io.clusterboot.benchmarks.replicas;

import org.jspecify.annotations.NullMarked;
