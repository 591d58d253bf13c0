package io.clusterboot.ownership;

/**
 * What a member does while it owns a name that it has {@linkplain Ownership#claim
 * claimed}. The methods are called one after the other, on a thread that may block.
 */
public interface KeyOwner {

	/**
	 * Called when this member has become the owner of the name. Start the work and
	 * return, because {@link #onRevoked} is not called until this method has returned.
	 * @param claim the claim
	 * @throws Exception if this member cannot do the work; another member then becomes
	 * the owner
	 */
	void onGranted(KeyClaim claim) throws Exception;

	/**
	 * Called when this member must give up the name. Another member becomes the owner
	 * when this method returns, so all work must have ended by then. If the lease has
	 * expired, end all work within 1.5 s, multiplied by
	 * {@code clusterboot.timeout-factor}, because another member may be the owner after
	 * that time.
	 * @param claim the claim
	 * @throws Exception if the work may not have ended. This member then remains the
	 * owner for as long as its lease lasts, and calls this method again until the method
	 * returns normally
	 */
	void onRevoked(KeyClaim claim) throws Exception;

}
