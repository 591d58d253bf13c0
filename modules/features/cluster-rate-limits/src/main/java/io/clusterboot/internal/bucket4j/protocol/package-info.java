/**
 * The protocol of rate limits, as a state machine without I/O, threads or a clock.
 * <p>
 * A bucket lives in the memory of its owner, which runs its commands one after the other.
 * No request may wait for a leader or for a member that has failed. So each member
 * derives the owner from its own view, and turns to a substitute if the owner is silent.
 * A bucket can therefore have several copies, of which the owner keeps the emptiest.
 * <p>
 * Read {@code Hosts}, which ranks the members, {@code Copies}, which is the memory,
 * {@code Requests}, which measures silence, and then {@code BucketProtocol}.
 * {@code BucketRules} are the arithmetic of a bucket.
 */
@NullMarked
package io.clusterboot.internal.bucket4j.protocol;

import org.jspecify.annotations.NullMarked;
