/**
 * Gives each key, such as a singleton or a lock, to one process at a time. The leader
 * grants keys under leases, and an owner stops before its lease can end at the leader.
 * <p>
 * The rules are two state machines, and {@code ownership.proto} lists what they tell each
 * other. Each process has a {@code Session}, which claims keys and knows whether its
 * lease is valid. The leader has a {@code Coordinator}, which grants a key of which it
 * knows no owner only when its {@code Succession} allows it.
 * <p>
 * {@code OwnershipRuntime} and {@code CoordinatorRuntime} connect them with messages and
 * with the thread of the leases. Each claim has a {@code ClaimListener}: a
 * {@code SingletonClaim} of {@code DefaultOwnership}, a {@code LockAttempt} of
 * {@code DefaultClusterLocks}, or a {@code ShardClaim} of entities. A lock that is
 * granted is a {@code HeldLock}, which its holder and transactions use.
 */
@NullMarked
package io.clusterboot.internal.ownership;

import org.jspecify.annotations.NullMarked;
