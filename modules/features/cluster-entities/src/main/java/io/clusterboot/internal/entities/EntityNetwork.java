package io.clusterboot.internal.entities;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/** What entities need of their cluster, or of its absence. */
interface EntityNetwork {

	/** Returns the hosts of a type. It is quick while the members are unchanged. */
	Hosts hosts(String type);

	/** Whether this node is a member of a cluster at the moment. */
	boolean isMember();

	/** Returns for how long no shard gets a host; null if no such wait is known. */
	default @Nullable KeyDelay delay() {
		return null;
	}

	/** Returns the model of time of this node. */
	default Timing timing() {
		return new Timing(ClusterSettings.builder().build());
	}

	default int maxPayloadBytes() {
		return MessagingSettings.DEFAULT.maxPayloadBytes();
	}

	/** Whether only the end of a split can give a shard a host that this node reaches. */
	default boolean isCutOff() {
		return false;
	}

	/**
	 * Sends a call to a host, once.
	 * @param onReply is notified within the timeout, on a thread that may run user code
	 */
	void send(NodeId to, EntityCall call, Ticket ticket, Map<String, String> headers, long timeoutMs,
			Consumer<Reply> onReply);

	/**
	 * Makes a host known, and passes its messages to it.
	 * @return what ends that
	 */
	Runnable serve(EntityHost host);

	void announce(NodeId to, String type, ShardAnnouncement announcement);

	/**
	 * Claims a lock by its full name.
	 * @param later runs the requests to the leader in order, outside the lock of the
	 * caller
	 * @param onChange runs after the grant or the loss
	 */
	ShardLock claim(String name, Executor later, Runnable onChange);

	/**
	 * Returns the part of a timeout in which a call may start. The rest is for the answer
	 * that it has not, which is worth more to a caller than an unknown outcome.
	 */
	static long startWithin(long timeoutMs) {
		return timeoutMs - Math.min(250, timeoutMs / 4);
	}

}
