package io.clusterboot.ownership;

/**
 * This member's claim to a name. The name stands for work that one member does at a time,
 * and the member that owns the name does that work.
 * <p>
 * In a Spring application, {@code @OnOneMember} on a scheduled method or a lifecycle bean
 * is the usual way to run work on one member, and needs no claim.
 */
public interface KeyClaim extends AutoCloseable {

	/** Returns the claimed name. */
	String key();

	/**
	 * Returns whether this member certainly owns the name at this moment. The result is
	 * false while the leader has not answered for 2.5 s, multiplied by
	 * {@code clusterboot.timeout-factor}. The owner should start no new work then, but
	 * need not stop before {@link KeyOwner#onRevoked}.
	 */
	boolean isOwner();

	/**
	 * Returns the fencing token, which is higher for each new owner of the name. Store
	 * the token with your data before you read that data, and reject each write with a
	 * lower token. The data is then safe from a former owner that was paused and does not
	 * know yet that it is no longer the owner.
	 * @return the token; 0 if this member is not the owner
	 */
	long token();

	/**
	 * Returns the last checkpoint, which a former owner or this member has saved.
	 * @return the text; empty if there is none, or if this member is not the owner
	 */
	String checkpoint();

	/**
	 * Returns whether the former owner stopped before this member became the owner.
	 * Otherwise, the former owner crashed or could not be reached, and its last work may
	 * be incomplete.
	 */
	boolean isHandedOver();

	/**
	 * Records what the next owner needs to continue. Waits up to 3.5 s until the leader
	 * confirms that the other members that claim the name have stored the text. That time
	 * grows with {@code clusterboot.timeout-factor}, and while this process is slow, as
	 * under heavy load.
	 * <p>
	 * The members keep the text only in memory, so store progress that must survive a
	 * stop of all members in your database.
	 * @param text the text, up to 4000 characters
	 * @return whether the leader has confirmed the checkpoint; if not, the next owner may
	 * get an older text
	 * @throws IllegalArgumentException if the text is too long
	 * @throws IllegalStateException if this member is not the owner
	 * @throws InterruptedException if the thread was interrupted
	 */
	boolean saveCheckpoint(String text) throws InterruptedException;

	/**
	 * Ends the claim. If this member owns the name, this method waits until the work has
	 * ended. A call from a method of the claim's {@link KeyOwner} does not wait.
	 */
	@Override
	void close();

}
