package io.clusterboot.ownership;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Lets one member of the cluster at a time do some work. Members claim the work's name,
 * and the leader makes one of them the owner. If the owner leaves, crashes or can no
 * longer be reached, another member that has claimed the name becomes the owner. Only the
 * primary group has owners.
 * <p>
 * In a Spring application, {@code @OnOneMember} on a scheduled method or a lifecycle bean
 * is the usual way, and needs no callbacks. Use this type without Spring, or if the next
 * owner must continue from a {@linkplain KeyClaim#saveCheckpoint checkpoint}. For a short
 * critical section, use {@link ClusterLocks}.
 */
public interface Ownership {

	/**
	 * Claims a name. The claim remains until it is closed, even while another member owns
	 * the name.
	 * @param key the name, up to 255 characters
	 * @param owner is notified when this member becomes the owner, and when it must stop
	 * @return the claim
	 * @throws IllegalArgumentException if the name is blank or too long, or if this
	 * member has already claimed it
	 */
	KeyClaim claim(String key, KeyOwner owner);

	/**
	 * Returns the owners of all singletons and locks.
	 * @return a future that completes with the singletons and locks that have an owner,
	 * sorted by name. The future fails with a {@link io.clusterboot.NotPrimaryException}
	 * if there is no leader, or if the leader does not know all owners yet
	 */
	CompletableFuture<List<OwnedKey>> owners();

	/**
	 * Moves the ownership of a name to another member that has claimed the name. The
	 * current owner stops first.
	 * @param key the name
	 * @param member the address of the next owner; null for any other member
	 * @return a future that completes when the move has begun. The future fails with an
	 * {@link IllegalArgumentException} if the move is not possible, or with a
	 * {@link io.clusterboot.NotPrimaryException} if there is no leader
	 */
	CompletableFuture<Void> move(String key, @Nullable NodeAddress member);

}
