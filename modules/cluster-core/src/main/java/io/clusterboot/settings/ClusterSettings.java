package io.clusterboot.settings;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.GroupSettings;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.internal.Validity;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a member.
 */
public final class ClusterSettings {

	/** The default port, which is also that of memberlist and Serf. */
	public static final int DEFAULT_PORT = 7946;

	/** A private copy of the builder, which never changes. */
	private final Builder values;

	private ClusterSettings(Builder from) {
		SettingChecks.name("clusterboot.name", from.name, 1);
		SettingChecks.reachableAddress("clusterboot.host", from.address);
		if (from.bindPort != null) {
			SettingChecks.between("clusterboot.bind-port", from.bindPort, 0, 65535);
		}
		SettingChecks.between("clusterboot.roles", from.roles.size(), 0, Limits.ROLES);
		from.roles.forEach((role) -> SettingChecks.role("clusterboot.roles", role));
		SettingChecks.name("clusterboot.app-version", from.appVersion, 0);
		MetadataRoom.check("clusterboot.metadata", from.metadata);
		SettingChecks.between("clusterboot.min-members", from.minMembers, 1, Limits.MEMBERS);
		from.minMembersByRole.forEach((role, count) -> SettingChecks.between("clusterboot.min-members-by-role." + role,
				count, 0, Limits.MEMBERS));
		SettingChecks.between("clusterboot.weakly-up-after", from.weaklyUpAfter, Duration.ofSeconds(1),
				Duration.ofHours(1));
		SettingChecks.between("clusterboot.leave-timeout", from.shutdownTimeout, Duration.ZERO, Duration.ofHours(1));
		SettingChecks.between("clusterboot.seed-nodes", from.seedNodes.size(), 0, Limits.SEED_NODES);
		from.seedNodes.forEach((seed) -> SettingChecks.reachableAddress("clusterboot.seed-nodes", seed));
		if (!from.contactPoints.isEmpty() && from.seedNodes.isEmpty() && from.quorum.mode() == QuorumMode.SEEDS) {
			throw new InvalidSettingException("clusterboot.contact-points",
					"contact points do not vote, so the cluster needs seed nodes or a witness to elect its leader");
		}
		SettingChecks.between("clusterboot.formation-timeout", from.formationTimeout, Duration.ofMillis(100),
				Duration.ofMinutes(10));
		if (from.joinTimeout != null) {
			SettingChecks.between("clusterboot.join-timeout", from.joinTimeout, Duration.ofSeconds(1),
					Duration.ofDays(1));
		}
		SettingChecks.between("clusterboot.timeout-factor", from.timeoutFactor, 1, Validity.MAX_FACTOR);
		SettingChecks.between("clusterboot.former-timeout-factor", from.formerTimeoutFactor, 1, Validity.MAX_FACTOR);
		this.values = new Builder(from);
		this.values.seedNodes = LoopbackSpelling.distinct(from.seedNodes);
		this.values.address = LoopbackSpelling.asListed(from.address, this.values.seedNodes);
		this.values.bindHost = from.bindHost.isEmpty() ? from.address.host() : from.bindHost;
		this.values.roles = Collections.unmodifiableSortedSet(new TreeSet<>(from.roles));
		this.values.metadata = Map.copyOf(from.metadata);
		this.values.minMembersByRole = Map.copyOf(from.minMembersByRole);
		this.values.contactPoints = List.copyOf(from.contactPoints);
	}

	/** Returns a builder with the defaults. */
	public static Builder builder() {
		return new Builder();
	}

	/** Returns a builder with these settings. */
	public Builder toBuilder() {
		return new Builder(this.values);
	}

	/** Returns the name of the cluster. A node with another cluster name cannot join. */
	public String name() {
		return this.values.name;
	}

	/** Returns the address at which other members reach this member. */
	public NodeAddress address() {
		return this.values.address;
	}

	/** Returns the host name or IP address to listen on. */
	public String bindHost() {
		return this.values.bindHost;
	}

	public SortedSet<String> roles() {
		return this.values.roles;
	}

	/** Returns the version of the application; empty if there is none. */
	public String appVersion() {
		return this.values.appVersion;
	}

	/** Returns this member's metadata, which all members see. */
	public Map<String, String> metadata() {
		return this.values.metadata;
	}

	/** Returns how many members must have joined before any of them becomes UP. */
	public int minMembers() {
		return this.values.minMembers;
	}

	/**
	 * Returns how many members of each role must have joined before any member becomes
	 * UP.
	 */
	public Map<String, Integer> minMembersByRole() {
		return this.values.minMembersByRole;
	}

	/**
	 * Returns how long agreement must be missing before joining members become WEAKLY_UP.
	 */
	public Duration weaklyUpAfter() {
		return this.values.weaklyUpAfter;
	}

	/** Returns the maximum time to leave the cluster when the application shuts down. */
	public Duration shutdownTimeout() {
		return this.values.shutdownTimeout;
	}

	/**
	 * Returns the seed nodes, through which this node joins and which vote for the
	 * leader.
	 */
	public List<NodeAddress> seedNodes() {
		return this.values.seedNodes;
	}

	/** Returns the providers of further addresses through which this node joins. */
	public List<ContactPointProvider> contactPoints() {
		return this.values.contactPoints;
	}

	/**
	 * Returns the settings that this member proposes for all members. A member that has
	 * no seed nodes, no contact points and no witness is the only voter itself. If there
	 * is a witness and all seed nodes are on loopback, the witness is the only voter.
	 */
	public GroupSettings groupSettings() {
		return new GroupSettings(this.values.failureDetector.observers(), this.values.quorum.mode(), voters());
	}

	private List<NodeAddress> voters() {
		if (this.values.quorum.mode() == QuorumMode.WITNESS) {
			// each machine would have all the votes, and would never ask the witness
			boolean onEachMachine = this.values.seedNodes.stream().allMatch(NodeAddress::isLoopback);
			return onEachMachine ? List.of() : this.values.seedNodes;
		}
		return (this.values.seedNodes.isEmpty() && this.values.contactPoints.isEmpty()) ? List.of(address())
				: this.values.seedNodes;
	}

	/**
	 * Returns how long a seed node waits for the other seed nodes before it may form a
	 * cluster without them.
	 */
	public Duration formationTimeout() {
		return this.values.formationTimeout;
	}

	/**
	 * Returns how long this node tries to join; null if it tries indefinitely.
	 */
	public @Nullable Duration joinTimeout() {
		return this.values.joinTimeout;
	}

	/** Returns what this node does after its removal by other members. */
	public OnRemoved onRemoved() {
		return this.values.onRemoved;
	}

	/** Returns what this member does about another cluster of the same name. */
	public OnForeignCluster onForeignCluster() {
		return this.values.onForeignCluster;
	}

	public FailureDetectorSettings failureDetector() {
		return this.values.failureDetector;
	}

	public QuorumSettings quorum() {
		return this.values.quorum;
	}

	public DowningSettings downing() {
		return this.values.downing;
	}

	/**
	 * Returns the factor by which this member multiplies its timeouts, such as the time
	 * after which it considers another member failed. The duration of leases is
	 * multiplied by the smallest factor of all members.
	 */
	public int timeoutFactor() {
		return this.values.timeoutFactor;
	}

	/**
	 * Returns the timeout factor that this member may have had before its restart. The
	 * value matters only if it is above {@link #timeoutFactor}.
	 */
	public int formerTimeoutFactor() {
		return this.values.formerTimeoutFactor;
	}

	/** Returns the port to listen on. */
	public int bindPort() {
		return (this.values.bindPort != null) ? this.values.bindPort : this.values.address.port();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof ClusterSettings that && asList().equals(that.asList()));
	}

	@Override
	public int hashCode() {
		return asList().hashCode();
	}

	@Override
	public String toString() {
		return "ClusterSettings[name=" + this.values.name + ", address=" + this.values.address + ", bindHost="
				+ this.values.bindHost + ", bindPort=" + this.values.bindPort + ", roles=" + this.values.roles
				+ ", appVersion=" + this.values.appVersion + ", metadata=" + this.values.metadata + ", minMembers="
				+ this.values.minMembers + ", minMembersByRole=" + this.values.minMembersByRole + ", weaklyUpAfter="
				+ this.values.weaklyUpAfter + ", shutdownTimeout=" + this.values.shutdownTimeout + ", seedNodes="
				+ this.values.seedNodes + ", contactPoints=" + this.values.contactPoints + ", formationTimeout="
				+ this.values.formationTimeout + ", joinTimeout=" + this.values.joinTimeout + ", onRemoved="
				+ this.values.onRemoved + ", onForeignCluster=" + this.values.onForeignCluster + ", failureDetector="
				+ this.values.failureDetector + ", quorum=" + this.values.quorum + ", downing=" + this.values.downing
				+ ", timeoutFactor=" + this.values.timeoutFactor + ", formerTimeoutFactor="
				+ this.values.formerTimeoutFactor + "]";
	}

	private List<@Nullable Object> asList() {
		return Arrays.asList(this.values.name, this.values.address, this.values.bindHost, this.values.bindPort,
				this.values.roles, this.values.appVersion, this.values.metadata, this.values.minMembers,
				this.values.minMembersByRole, this.values.weaklyUpAfter, this.values.shutdownTimeout,
				this.values.seedNodes, this.values.contactPoints, this.values.formationTimeout, this.values.joinTimeout,
				this.values.onRemoved, this.values.onForeignCluster, this.values.failureDetector, this.values.quorum,
				this.values.downing, this.values.timeoutFactor, this.values.formerTimeoutFactor);
	}

	/**
	 * Builds {@link ClusterSettings}. Not thread-safe.
	 */
	public static final class Builder {

		private String name = "cluster";

		private NodeAddress address = new NodeAddress("127.0.0.1", DEFAULT_PORT);

		private String bindHost = "";

		private @Nullable Integer bindPort;

		private SortedSet<String> roles = new TreeSet<>();

		private String appVersion = "";

		private Map<String, String> metadata = Map.of();

		private int minMembers = 1;

		private Map<String, Integer> minMembersByRole = Map.of();

		private Duration weaklyUpAfter = Duration.ofSeconds(7);

		private Duration shutdownTimeout = Duration.ofSeconds(10);

		private List<NodeAddress> seedNodes = List.of();

		private List<ContactPointProvider> contactPoints = List.of();

		private Duration formationTimeout = Duration.ofSeconds(5);

		private @Nullable Duration joinTimeout;

		private OnRemoved onRemoved = OnRemoved.REJOIN;

		private OnForeignCluster onForeignCluster = OnForeignCluster.MERGE;

		private FailureDetectorSettings failureDetector = FailureDetectorSettings.DEFAULT;

		private QuorumSettings quorum = QuorumSettings.DEFAULT;

		private DowningSettings downing = DowningSettings.DEFAULT;

		private int timeoutFactor = 1;

		private int formerTimeoutFactor = 1;

		private Builder() {
		}

		private Builder(Builder from) {
			this.name = from.name;
			this.address = from.address;
			this.bindHost = from.bindHost;
			this.bindPort = from.bindPort;
			this.roles = from.roles;
			this.appVersion = from.appVersion;
			this.metadata = from.metadata;
			this.minMembers = from.minMembers;
			this.minMembersByRole = from.minMembersByRole;
			this.weaklyUpAfter = from.weaklyUpAfter;
			this.shutdownTimeout = from.shutdownTimeout;
			this.seedNodes = from.seedNodes;
			this.contactPoints = from.contactPoints;
			this.formationTimeout = from.formationTimeout;
			this.joinTimeout = from.joinTimeout;
			this.onRemoved = from.onRemoved;
			this.onForeignCluster = from.onForeignCluster;
			this.failureDetector = from.failureDetector;
			this.quorum = from.quorum;
			this.downing = from.downing;
			this.timeoutFactor = from.timeoutFactor;
			this.formerTimeoutFactor = from.formerTimeoutFactor;
		}

		/** Sets the cluster name, of up to 255 characters. The default is "cluster". */
		public Builder name(String name) {
			this.name = name;
			return this;
		}

		/**
		 * Sets the address at which other members reach this member. Port 0 selects a
		 * free port. The default is 127.0.0.1:7946. A seed node needs the address under
		 * which it is listed, but {@code localhost} and {@code 127.0.0.1} are
		 * interchangeable.
		 */
		public Builder address(NodeAddress address) {
			this.address = address;
			return this;
		}

		/**
		 * Sets the host to listen on, which may be a wildcard address. The default, an
		 * empty string, selects the host of this member's address.
		 */
		public Builder bindHost(String bindHost) {
			this.bindHost = bindHost;
			return this;
		}

		/**
		 * Sets the port to listen on. Set it if other members reach this member at a
		 * different port, for example one that a container publishes. The default, null,
		 * selects the port of this member's address.
		 */
		public Builder bindPort(@Nullable Integer bindPort) {
			this.bindPort = bindPort;
			return this;
		}

		/** Sets up to 32 roles, each of up to 64 bytes in UTF-8. */
		public Builder roles(Collection<String> roles) {
			this.roles = new TreeSet<>(roles);
			return this;
		}

		/** Sets the version of the application, of up to 255 characters. */
		public Builder appVersion(String appVersion) {
			this.appVersion = appVersion;
			return this;
		}

		/** Sets the metadata, whose keys and values may have up to 3 KiB in UTF-8. */
		public Builder metadata(Map<String, String> metadata) {
			this.metadata = metadata;
			return this;
		}

		/** From 1 to 20,000. The default is 1. */
		public Builder minMembers(int minMembers) {
			this.minMembers = minMembers;
			return this;
		}

		public Builder minMembersByRole(Map<String, Integer> minMembersByRole) {
			this.minMembersByRole = minMembersByRole;
			return this;
		}

		/** From 1 s to 1 h. The default is 7 s. */
		public Builder weaklyUpAfter(Duration weaklyUpAfter) {
			this.weaklyUpAfter = weaklyUpAfter;
			return this;
		}

		/**
		 * Up to 1 h. With 0, the member stops without leaving the cluster. The default is
		 * 10 s.
		 */
		public Builder shutdownTimeout(Duration shutdownTimeout) {
			this.shutdownTimeout = shutdownTimeout;
			return this;
		}

		/**
		 * Sets up to 100 seed nodes, in any order. By default there are none, and a node
		 * that has no contact points either forms its own cluster.
		 */
		public Builder seedNodes(List<NodeAddress> seedNodes) {
			this.seedNodes = seedNodes;
			return this;
		}

		/** Without seed nodes, contact points need {@link QuorumMode#WITNESS}. */
		public Builder contactPoints(List<ContactPointProvider> contactPoints) {
			this.contactPoints = contactPoints;
			return this;
		}

		/** From 100 ms to 10 min. The default is 5 s. */
		public Builder formationTimeout(Duration formationTimeout) {
			this.formationTimeout = formationTimeout;
			return this;
		}

		/** From 1 s to 1 d. With the default, null, the node tries indefinitely. */
		public Builder joinTimeout(@Nullable Duration joinTimeout) {
			this.joinTimeout = joinTimeout;
			return this;
		}

		/** The default is {@link OnRemoved#REJOIN}. */
		public Builder onRemoved(OnRemoved onRemoved) {
			this.onRemoved = onRemoved;
			return this;
		}

		/** The default is {@link OnForeignCluster#MERGE}. */
		public Builder onForeignCluster(OnForeignCluster onForeignCluster) {
			this.onForeignCluster = onForeignCluster;
			return this;
		}

		public Builder failureDetector(FailureDetectorSettings failureDetector) {
			this.failureDetector = failureDetector;
			return this;
		}

		public Builder quorum(QuorumSettings quorum) {
			this.quorum = quorum;
			return this;
		}

		public Builder downing(DowningSettings downing) {
			this.downing = downing;
			return this;
		}

		/** From 1 to 10. The default is 1. */
		public Builder timeoutFactor(int timeoutFactor) {
			this.timeoutFactor = timeoutFactor;
			return this;
		}

		/**
		 * From 1 to 10. In an update that lowers the timeout factor, set this value to
		 * the old factor. The default is 1.
		 */
		public Builder formerTimeoutFactor(int formerTimeoutFactor) {
			this.formerTimeoutFactor = formerTimeoutFactor;
			return this;
		}

		/**
		 * Creates the settings.
		 * @return the settings
		 * @throws InvalidSettingException if a value is out of range
		 */
		public ClusterSettings build() {
			return new ClusterSettings(this);
		}

	}

}
