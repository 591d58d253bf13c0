package io.clusterboot.internal.topics;

/**
 * Reports a message that lacks a part of its class. The listeners receive what there is,
 * and then a gap.
 */
@SuppressWarnings("serial")
public final class IncompleteMessageException extends RuntimeException {

	final transient Object content;

	public IncompleteMessageException(String reason, Object content) {
		super(reason, null, false, false);
		this.content = content;
	}

}
