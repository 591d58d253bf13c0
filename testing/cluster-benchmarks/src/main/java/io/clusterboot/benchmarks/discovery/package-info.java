/**
 * Counts the requests that fail while instances behind a gateway restart, freeze or are
 * killed. {@link io.clusterboot.benchmarks.discovery.DiscoveryCommand} runs a
 * {@code Trial} for each {@code Contender}. A trial starts a {@code Deployment}, sends
 * {@code Requests} to its gateway, and judges each {@code Event} by the {@code Answers}.
 */
@NullMarked
package io.clusterboot.benchmarks.discovery;

import org.jspecify.annotations.NullMarked;
