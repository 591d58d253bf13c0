package io.clusterboot.internal.protocol;

import java.time.Duration;
import java.util.List;

import io.clusterboot.ClusterId;
import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import org.jspecify.annotations.Nullable;

/**
 * An action that a {@code MembershipProtocol} requests from its environment.
 */
public sealed interface Output {

	/** An action of the transport. */
	sealed interface Network extends Output {

	}

	/**
	 * Open a link. Frames can be sent at once and wait for the connection. Exactly one
	 * {@link Input.LinkClosed} reports its end or the failure to open it.
	 *
	 * @param link the id of the new link, positive
	 * @param address the address to connect to
	 */
	record Dial(long link, NodeAddress address) implements Network {
	}

	/**
	 * Send a frame. It is dropped if the link has ended.
	 *
	 * @param link the link
	 * @param frame the frame
	 */
	record Send(long link, Frame frame) implements Network {
	}

	/**
	 * Close a link after all frames that were sent on it. No {@link Input.LinkClosed}
	 * follows.
	 *
	 * @param link the link
	 * @param reason the reason as text, for the log of the peer
	 */
	record Close(long link, String reason) implements Network {
	}

	/**
	 * Send a request to another node. One {@link Input.CallAnswered} or
	 * {@link Input.CallFailed} follows within the timeout.
	 *
	 * @param call the id of the new call
	 * @param address the address of the other node
	 * @param request the request
	 * @param timeoutMillis the timeout in ms, including the time to connect
	 * @param mark the row of the sender; null if it has none
	 */
	record Call(long call, NodeAddress address, Request request, long timeoutMillis,
			@Nullable DatabaseMark mark) implements Network {

		public Call(long call, NodeAddress address, Request request, long timeoutMillis) {
			this(call, address, request, timeoutMillis, null);
		}

	}

	/**
	 * Answer a call.
	 *
	 * @param call the id from {@link Input.CallReceived}
	 * @param response the answer
	 * @param mark the row of the sender; null if it has none
	 */
	record Reply(long call, Response response, @Nullable DatabaseMark mark) implements Network {

		public Reply(long call, Response response) {
			this(call, response, null);
		}

	}

	/**
	 * A command is complete.
	 *
	 * @param command the id of the command
	 * @param failure the reason of a failure; null after success
	 */
	record Done(long command, @Nullable RuntimeException failure) implements Output {
	}

	/**
	 * A log line for operators.
	 *
	 * @param severity the severity
	 * @param topic the id of the notice without {@code membership.}, and after a space
	 * its subject if it has one
	 * @param message the line
	 */
	record Notice(Severity severity, String topic, String message) implements Output {
	}

	/** The severity of a {@link Notice}. */
	enum Severity {

		/** A detail of the protocol. */
		DEBUG,

		/** An important change. */
		INFO,

		/** A person may have to act. */
		WARN,

		/** This node cannot do its work in the cluster. */
		ERROR

	}

	/**
	 * This node has found another cluster of the same name.
	 *
	 * @param contact the address of one of its members
	 * @param foreignId its id
	 */
	record ForeignCluster(NodeAddress contact, ClusterId foreignId) implements Output {
	}

	/**
	 * A request to the witness. Exactly one {@link Input.LeaseAnswered} follows within
	 * the timeout.
	 */
	sealed interface LeaseRequest extends Output {

		/** Returns the number of the request. */
		long number();

		/** Returns the name of the lease. */
		String name();

		/** Returns this incarnation of the node. */
		NodeId owner();

		/** Returns the time after which the outcome counts as unknown. */
		Duration timeout();

	}

	/** See {@link io.clusterboot.LeaseStore#acquire}. */
	record AcquireLease(long number, String name, NodeId owner, Duration validity,
			Duration timeout) implements LeaseRequest {
	}

	/** See {@link DeputyLeaseStore#read}. */
	record ReadLease(long number, String name, NodeId owner, Duration timeout) implements LeaseRequest {
	}

	/** See {@link DeputyLeaseStore#take}. */
	record TakeLease(long number, String name, @Nullable String revision, DeputyLeaseStore.Entry entry,
			Duration timeout) implements LeaseRequest {

		@Override
		public NodeId owner() {
			return this.entry.holder();
		}

	}

	/** See {@link DeputyLeaseStore#renew}. */
	record RenewLease(long number, String name, long token, DeputyLeaseStore.Entry entry,
			Duration timeout) implements LeaseRequest {

		@Override
		public NodeId owner() {
			return this.entry.holder();
		}

	}

	/**
	 * Release a lease that this node has taken, or is taking with its last
	 * {@link TakeLease}. No answer follows.
	 *
	 * @param name the name of the lease
	 * @param owner this incarnation of the node
	 * @param token the token of the lease
	 * @param keys what the node knows about the owners of keys
	 * @param guard unless all keys are free, the lease is renewed with this entry
	 * instead, which keeps out nodes that would not wait long enough for their owners
	 */
	record ReturnLease(String name, NodeId owner, long token, Keys keys,
			DeputyLeaseStore.@Nullable Entry guard) implements Output {
	}

	/** What a node knows about the owners of keys when it releases the lease. */
	enum Keys {

		/** It has found all keys free, and has had no {@code KeyTerm}. */
		FREE,

		/** There may be owners, and it has had no term. */
		UNKNOWN,

		/** It has had a term, so the part that grants keys has to be asked. */
		USED

	}

	/**
	 * Release the lease of an {@link AcquireLease}.
	 *
	 * @param name the name of the lease
	 * @param owner the owner: this incarnation of the node
	 */
	record ReleaseLease(String name, NodeId owner) implements Output {
	}

	/**
	 * This node has declared members DOWN as the leader. The tables already show it.
	 *
	 * @param reason the reason as text
	 * @param down the members, sorted
	 * @param reachable the number of members in the group of the leader
	 */
	record MembersDowned(String reason, List<NodeId> down, int reachable) implements Output {

		/**
		 * Creates the output.
		 */
		public MembersDowned {
			down = List.copyOf(down);
		}
	}

	/**
	 * The membership has ended. Earlier outputs have closed all links, and the node
	 * ignores further input.
	 *
	 * @param cause the cause
	 * @param message the cause as text
	 * @param previous the state that the next incarnation in this process inherits
	 * @param lastStatus the status of a member that left or was removed, otherwise null
	 */
	record Terminated(Cause cause, String message, PreviousIncarnation previous,
			@Nullable MemberStatus lastStatus) implements Output {

		/** Creates an end without a last status. */
		public Terminated(Cause cause, String message, PreviousIncarnation previous) {
			this(cause, message, previous, null);
		}
	}

	/** The cause for the end of a membership. */
	enum Cause {

		/** The node left. */
		LEFT,

		/** The primary group declared it DOWN or removed it. */
		REMOVED,

		/** The node joins another group, alone or with all members of its own group. */
		DISSOLVED,

		/** The node found no cluster within the join timeout. */
		JOIN_TIMEOUT,

		/** An internal error stopped the node. */
		FAILED

	}

}
