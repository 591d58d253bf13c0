package io.clusterboot.ownership;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Lets one member of the cluster do something at a time. Members claim a key, and the
 * leader gives the key to one of them. If this member leaves, crashes or can no longer be
 * reached, another member owns the key next. Only the primary group has owners.
 * <p>
 * In a Spring application, {@code @OnOneMember} on a scheduled method or a lifecycle bean
 * is the usual way, and needs no callbacks. Use this type without Spring, or if the next
 * owner must continue from a {@linkplain KeyClaim#saveCheckpoint checkpoint}. For a short
 * critical section, use {@link ClusterLocks}.
 */
public interface Ownership {

	/**
	 * Claims a key. The claim remains until it is closed, also while another member owns
	 * the key.
	 * @param key the key, up to 255 characters
	 * @param owner is notified when this member becomes the owner, and when it must stop
	 * @return the claim
	 * @throws IllegalArgumentException if this member has claimed the key already
	 */
	KeyClaim claim(String key, KeyOwner owner);

	/**
	 * Returns who owns which keys and locks.
	 * @return the keys that have an owner, sorted; fails with a
	 * {@link io.clusterboot.NotPrimaryException} if there is no leader that knows them
	 */
	CompletableFuture<List<OwnedKey>> owners();

	/**
	 * Moves a key to another member that has claimed it. The present owner stops first.
	 * @param key the key
	 * @param member the address of the next owner; null for any other member
	 * @return completes when the move has begun, exceptionally with an
	 * {@link IllegalArgumentException} if it is not possible
	 */
	CompletableFuture<Void> move(String key, @Nullable NodeAddress member);

}
