package io.clusterboot.internal.entities.protocol;

import java.util.BitSet;

/**
 * What one host tells another about a type. Each announcement is complete, so it may be
 * lost, repeated or late. The sender repeats it until it is confirmed.
 *
 * @param version rises with each change of the content
 * @param seen the last version that the sender has of the receiver
 * @param unconfirmed whether the sender waits for an announcement in return
 * @param content the state of the sender
 */
public record ShardAnnouncement(long version, long seen, boolean unconfirmed, Content content) {

	/**
	 * The state of a host. The sets of shards must not be changed.
	 *
	 * @param refusing whether it takes no further shards, as it drains or has no lease
	 * @param held the shards that it holds
	 * @param offered the shards that it wants to hand over to the receiver
	 * @param accepted the shards that it gets as soon as their holder releases them
	 */
	public record Content(boolean refusing, BitSet held, BitSet offered, BitSet accepted) {

		static final Content EMPTY = new Content(false, new BitSet(), new BitSet(), new BitSet());

	}

}
