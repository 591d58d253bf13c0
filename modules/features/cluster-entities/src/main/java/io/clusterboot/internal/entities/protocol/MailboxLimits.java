package io.clusterboot.internal.entities.protocol;

/**
 * What bounds the memory and the threads of a host.
 *
 * @param instances the instances that exist
 * @param queuedCalls the calls that wait for one entity
 * @param bytes the size of the calls that wait or run
 * @param calls the calls from outside that have a thread, for each type
 * @param activations the activations for such calls that run, and the passivations
 */
public record MailboxLimits(int instances, int queuedCalls, long bytes, int calls, int activations) {

	/** The default limits. */
	public static final MailboxLimits DEFAULT = new MailboxLimits(100_000, 1000, 32 * 1024 * 1024, 256, 32);

	/**
	 * Returns the room for further calls of a type. Those of other types count half, so a
	 * blocked type leaves room for the others, and all stay within twice the limit.
	 */
	public long freeBytes(long ofType, long ofAllTypes) {
		return this.bytes - ofType - (ofAllTypes - ofType) / 2;
	}

}
