/**
 * Runs the protocol of rate limits on a node, so that all replicas of an application
 * share each bucket.
 * <p>
 * {@code Buckets} takes the commands of the application, and connects the {@code
 * BucketProtocol} with the membership, the messenger and the timer. {@code
 * BucketFrameCodec} encodes its frames. The rules are in the package {@code protocol}.
 */
@NullMarked
package io.clusterboot.internal.bucket4j;

import org.jspecify.annotations.NullMarked;
