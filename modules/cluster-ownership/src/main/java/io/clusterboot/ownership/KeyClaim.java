package io.clusterboot.ownership;

/**
 * The claim of this member to a key.
 * <p>
 * In a Spring application, {@code @OnOneMember} on a scheduled method or a lifecycle bean
 * is the usual way to run work on one member, and needs no claim.
 */
public interface KeyClaim extends AutoCloseable {

	/** Returns the key. */
	String key();

	/**
	 * Returns whether this member certainly owns the key at this moment. It returns false
	 * while the leader has not answered for 2.5 s. The owner should start no new work
	 * then, but need not stop before {@link KeyOwner#onRevoked}.
	 */
	boolean isOwner();

	/**
	 * Returns the fencing token, which is higher for each new owner of the key. Store it
	 * with your data before you read that data, and reject each write with a lower token.
	 * The data is then safe from a former owner that was paused and does not know yet
	 * that it is no longer the owner.
	 * @return the token; 0 if this member is not the owner
	 */
	long token();

	/**
	 * Returns what the former owner has recorded last.
	 * @return the text; empty if there is none
	 */
	String checkpoint();

	/**
	 * Returns whether the former owner stopped before this member became the owner.
	 * Otherwise, it crashed or could not be reached, and its last work may be incomplete.
	 */
	boolean isHandedOver();

	/**
	 * Records what the next owner needs to continue. Waits up to 3.5 s until the leader
	 * confirms that the other members that claim the key have stored the text. That time
	 * grows with {@code clusterboot.timeout-factor}, and while this process is late.
	 * <p>
	 * The members keep the text only in memory, so store progress that must survive a
	 * stop of all members in your database.
	 * @param text the text, up to 4000 characters
	 * @return whether the leader has confirmed it; otherwise the next owner may get an
	 * older text
	 * @throws IllegalStateException if this member is not the owner
	 * @throws InterruptedException if the thread was interrupted
	 */
	boolean saveCheckpoint(String text) throws InterruptedException;

	/**
	 * Ends the claim. If this member owns the key, this method waits until its work has
	 * ended. In a method of {@link KeyOwner}, it does not wait.
	 */
	@Override
	void close();

}
