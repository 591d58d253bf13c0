package io.clusterboot.internal.jobs;

/** A {@link JobCommand} was not carried out. The message is meant for the operator. */
@SuppressWarnings("serial")
public final class JobCommandException extends RuntimeException {

	private final Reason reason;

	public JobCommandException(Reason reason, String message) {
		super(message);
		this.reason = reason;
	}

	public Reason getReason() {
		return this.reason;
	}

	/** Why a command was not carried out. */
	public enum Reason {

		/** No job has the name. */
		UNKNOWN_JOB,

		/** The state of the job or of the cluster does not allow the command. */
		REFUSED,

		/** The owner did not confirm the command, which may still take effect. */
		UNCONFIRMED

	}

}
