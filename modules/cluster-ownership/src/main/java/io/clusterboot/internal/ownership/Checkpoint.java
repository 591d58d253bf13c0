package io.clusterboot.internal.ownership;

import io.clusterboot.internal.ownership.v1.OwnershipCheckpoint;

/**
 * What the owner of a key has recorded for the next owner.
 *
 * @param token the token of the owner; 0 if there is no checkpoint
 * @param number how many checkpoints the owner has recorded
 * @param text the content
 */
public record Checkpoint(long token, long number, String text) {

	/** No checkpoint. */
	public static final Checkpoint NONE = new Checkpoint(0, 0, "");

	static Checkpoint of(OwnershipCheckpoint wire) {
		return (wire.getToken() == 0) ? NONE : new Checkpoint(wire.getToken(), wire.getNumber(), wire.getText());
	}

	OwnershipCheckpoint toWire() {
		return (this.token == 0) ? OwnershipCheckpoint.getDefaultInstance()
				: OwnershipCheckpoint.newBuilder()
					.setToken(this.token)
					.setNumber(this.number)
					.setText(this.text)
					.build();
	}

	/** Whether this checkpoint was recorded after another one of the same key. */
	boolean isAfter(Checkpoint other) {
		return (this.token != other.token) ? this.token > other.token : this.number > other.number;
	}

}
