package io.clusterboot.internal.protocol;

import java.util.List;
import java.util.Map;

import io.clusterboot.MemberLoad;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.joining.SignsOfLife;
import org.jspecify.annotations.Nullable;

/**
 * An event that a {@code MembershipProtocol} handles. Links that the node dialled have
 * positive ids, inbound links negative ones.
 */
public sealed interface Input {

	/**
	 * Start to look for a cluster.
	 *
	 * @param wallClock the time of day, in ms since 1970
	 * @param listeningFor how long this node has accepted connections, in ms
	 */
	record Start(long wallClock, long listeningFor) implements Input {
	}

	/**
	 * This node has a host name, and announces where it listens. Precedes {@link Start}.
	 *
	 * @param ipAddresses the IP addresses
	 */
	record Listening(List<String> ipAddresses) implements Input {
	}

	/**
	 * The offers of this node have changed, before or after it has joined.
	 *
	 * @param digest their digest, of a fixed length and without a comma
	 */
	record Offering(String digest) implements Input {
	}

	/**
	 * The time of day. Precedes each {@link CallReceived}, as clocks are corrected and
	 * the monotonic time stops while a machine is suspended.
	 *
	 * @param millis ms since 1970
	 */
	record WallClock(long millis) implements Input {
	}

	/** The time of {@code MembershipProtocol.nextDeadline()} has come. */
	record Tick() implements Input {
	}

	/**
	 * The event loops of the transport were delayed. Frames may have waited there, so the
	 * silence of other members does not count for this time.
	 *
	 * @param millis the delay in ms
	 */
	record NetworkDelayed(long millis) implements Input {
	}

	/**
	 * A frame has arrived. The first frame of a negative id announces an inbound link.
	 *
	 * @param link the link
	 * @param frame the frame
	 */
	record FrameReceived(long link, Frame frame) implements Input {
	}

	/**
	 * A link has ended or could not be opened.
	 *
	 * @param link the link
	 * @param reason the reason
	 * @param detail the reason as text, for the log
	 */
	record LinkClosed(long link, Disconnect reason, String detail) implements Input {
	}

	/**
	 * Another node has sent a request and waits for one {@link Output.Reply}.
	 *
	 * @param call the id of the call, assigned by the transport
	 * @param request the request
	 * @param mark the row of the sender; null if it has none
	 */
	record CallReceived(long call, Request request, @Nullable DatabaseMark mark) implements Input {
	}

	/**
	 * An {@link Output.Call} was answered.
	 *
	 * @param call the id of the call, assigned by the node
	 * @param response the answer
	 * @param mark the row of the sender; null if it has none
	 */
	record CallAnswered(long call, Response response, @Nullable DatabaseMark mark) implements Input {

		public CallAnswered(long call, Response response) {
			this(call, response, null);
		}

	}

	/**
	 * An {@link Output.Call} failed.
	 *
	 * @param call the id of the call, assigned by the node
	 * @param reason the reason
	 * @param detail the reason as text
	 */
	record CallFailed(long call, Disconnect reason, String detail) implements Input {
	}

	/**
	 * The answer to an {@link Output.LeaseRequest}.
	 *
	 * @param request the request
	 * @param result the result
	 */
	record LeaseAnswered(Output.LeaseRequest request, LeaseResult result) implements Input {
	}

	/**
	 * This node uses fencing tokens up to a number, so the witness must record a bound
	 * above it.
	 *
	 * @param highest the number
	 */
	record TokensUsed(long highest) implements Input {
	}

	/** The machine was suspended for a time that the monotonic clock has not counted. */
	record Resumed() implements Input {
	}

	/**
	 * The result of a lookup of contact points.
	 *
	 * @param addresses the contact points
	 * @param problems the reasons why sources returned none
	 * @param signs the evidence that other nodes run
	 */
	record ContactPointsFound(List<NodeAddress> addresses, List<String> problems, SignsOfLife signs) implements Input {
	}

	/** A command of the application or an operator. */
	sealed interface Command extends Input {

		/**
		 * Returns the id of the command, which comes back in {@link Output.Done}.
		 * @return the id
		 */
		long command();

	}

	/**
	 * Leave the cluster.
	 *
	 * @param command number of the command, comes back in {@link Output.Done}
	 */
	record Leave(long command) implements Command {
	}

	/**
	 * Make another member leave.
	 *
	 * @param command number of the command, comes back in {@link Output.Done}
	 * @param member its address
	 */
	record LeaveMember(long command, NodeAddress member) implements Command {
	}

	/**
	 * Declare a member DOWN.
	 *
	 * @param command number of the command, comes back in {@link Output.Done}
	 * @param member its address
	 */
	record DownMember(long command, NodeAddress member) implements Command {
	}

	/**
	 * Expire the votes of all missing voters, so that the group of this node becomes the
	 * primary one and grants keys.
	 *
	 * @param command number of the command, comes back in {@link Output.Done}
	 */
	record TakeOver(long command) implements Command {
	}

	/**
	 * Add entries to the metadata of this node.
	 *
	 * @param command number of the command, comes back in {@link Output.Done}
	 * @param entries the entries
	 */
	record PutMetadata(long command, Map<String, String> entries) implements Command {
	}

	/**
	 * Publish the load of this node.
	 *
	 * @param command number of the command, comes back in {@link Output.Done}
	 * @param load the load
	 */
	record ReportLoad(long command, MemberLoad load) implements Command {
	}

}
