package io.clusterboot.internal.election;

import java.util.List;

import io.clusterboot.GroupSettings;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * What the election knows about this node and its group, and how it acts. It cannot
 * change the members or the state of the group.
 */
public interface LocalMembership {

	NodeId self();

	ClusterSettings settings();

	Timing timing();

	/** The settings of the group that this node is configured with. */
	GroupSettings wanted();

	Tables tables();

	Verdict verdict();

	GroupState group();

	List<MemberRecord> live();

	@Nullable MemberRecord get(NodeId id);

	boolean isLive(NodeId id);

	/** Whether a node is a member that is neither leaving nor DOWN. */
	boolean isStaying(NodeId id);

	boolean isUnreachable(NodeId id);

	boolean isReachableAt(NodeAddress address);

	/**
	 * The number of reachable members. Unreachable ones may be in another cluster by now.
	 */
	int reachableCount();

	/** Whether most members are unreachable. */
	boolean isMinority();

	/** Whether the state of the group names this node as the leader. */
	boolean isRecordedAsLeader();

	/** Whether a member has seen the current state. */
	boolean hasSeen(NodeId id);

	/** The timeout factor that a member has announced; 1 if it has none. */
	int timeoutFactor(NodeId id);

	/**
	 * The smallest timeout factor of all members, by which votes and leases last longer.
	 */
	int commonTimeoutFactor();

	/** The times by which this node waits for the leases of others. */
	default LeaseTimes ownLeases() {
		return timing().leases();
	}

	/** The times of the leases that this node requests and grants. */
	default LeaseTimes commonLeases() {
		return new LeaseTimes(commonTimeoutFactor());
	}

	/**
	 * Whether a member has advertised a loopback address at which it does not listen
	 * itself. What forwards its connections may refuse them while it runs.
	 */
	boolean hasSeenForwardedPort();

	/** Converts monotonic time to the time of day, in ms. */
	long wallClock(long now);

	/** Publishes whether this node leads, but lacks the votes to grant keys. */
	void announceKeysWait(boolean waits);

	/** Requests an action of the environment, such as a call of the witness. */
	void perform(Output output);

	void notice(Output.Severity severity, String topic, String message);

}
