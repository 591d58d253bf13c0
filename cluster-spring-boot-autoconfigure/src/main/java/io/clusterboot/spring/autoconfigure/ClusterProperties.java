package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.OnForeignCluster;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.settings.ReachabilityRule;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * {@link ConfigurationProperties Properties} for membership in a cluster.
 * <p>
 * A parameter whose name is a prefix of another one must come first, because the
 * configuration processor searches the descriptions by prefix.
 *
 * @param enabled Whether the application becomes a member of a cluster.
 * @param name Name of the cluster. Nodes with another name are rejected. Defaults to the
 * value of 'spring.application.name', or to 'cluster'.
 * @param host Host name or IP address at which other members reach this node. Defaults to
 * the host of the seed node that leads to this machine and has the port of this node.
 * Without one, defaults to '127.0.0.1', or to the first private address of the machine if
 * 'clusterboot.security.secret', an SSL bundle or 'clusterboot.security.insecure' is
 * configured.
 * @param port Port at which other members reach this node. Use '0' to pick a free port.
 * @param bindHost Host name or IP address to listen on, for example '0.0.0.0'. Defaults
 * to the value of 'clusterboot.host'.
 * @param bindPort Port to listen on. Defaults to the value of 'clusterboot.port'.
 * @param seedNodes Addresses (host:port) of the nodes that this node contacts to join the
 * cluster. A missing port is the value of 'clusterboot.port'. Seed nodes also vote on the
 * primary group, so the list must be the same on all nodes. Without seed nodes and
 * contact points, the node forms a cluster of its own.
 * @param roles Roles of this node.
 * @param appVersion Version of the application, which is visible to other members.
 * Defaults to the value of 'spring.application.version'.
 * @param minMembers Number of members that must have joined before any of them becomes
 * UP.
 * @param minMembersByRole Number of members that must have joined before any of them
 * becomes UP, by role.
 * @param metadata Key-value pairs that describe this node and are visible to all members.
 * @param ssl SSL properties.
 * @param security Security properties.
 * @param quorum Quorum properties.
 * @param downing Properties for the removal of unreachable members.
 * @param failureDetector Failure detector properties.
 * @param weaklyUpAfter Time that joining members wait for agreement before they become
 * WEAKLY_UP.
 * @param formationTimeout Time to wait for the other seed nodes before a seed node may
 * form a cluster without them. With contact points and no seed nodes, the lowest node
 * forms one after this time. A node waits longer for nodes that show signs of life.
 * @param joinTimeout Maximum time to find a cluster before the application is closed. By
 * default, the node tries indefinitely.
 * @param shutdownDelay Time to keep serving requests at shutdown, so that load balancers
 * and other members can switch to other nodes. Applies only if the application has a
 * server and the cluster has other members.
 * @param shutdownTimeout Maximum time to leave the cluster at shutdown. Use '0' to stop
 * without leaving. If set, it also replaces the time that Spring gives running jobs.
 * @param onRemoved Action to take when other members have removed this node.
 * @param onForeignCluster Action to take when another cluster with the same name is
 * found.
 * @param timeoutFactor Factor from 1 to 10 for leases, votes, failure detection and
 * downing. A higher value tolerates longer pauses, and makes each takeover that much
 * slower. Leases last longer once all members have it.
 */
@ConfigurationProperties("clusterboot")
public record ClusterProperties(@DefaultValue("true") boolean enabled, @Nullable String name, @Nullable String host,
		@DefaultValue("7946") int port, @Nullable String bindHost, @Nullable Integer bindPort,
		@DefaultValue List<NodeAddress> seedNodes, @DefaultValue List<String> roles, @Nullable String appVersion,
		@DefaultValue("1") int minMembers, @DefaultValue Map<String, Integer> minMembersByRole,
		@DefaultValue Map<String, String> metadata, @DefaultValue Ssl ssl, @DefaultValue Security security,
		@DefaultValue Quorum quorum, @DefaultValue Downing downing, @DefaultValue FailureDetector failureDetector,
		@DefaultValue("7s") Duration weaklyUpAfter, @DefaultValue("5s") Duration formationTimeout,
		@Nullable Duration joinTimeout, @DefaultValue("2s") Duration shutdownDelay,
		@DefaultValue("10s") Duration shutdownTimeout, @DefaultValue("rejoin") OnRemoved onRemoved,
		@DefaultValue("merge") OnForeignCluster onForeignCluster, @DefaultValue("1") int timeoutFactor) {

	/**
	 * Creates the properties without the empty entries of lists.
	 */
	@ConstructorBinding
	public ClusterProperties {
		seedNodes = seedNodes.stream().filter(Objects::nonNull).toList();
		roles = roles.stream().filter(StringUtils::hasText).toList();
	}

	/**
	 * Creates the properties with a timeout factor of 1.
	 */
	public ClusterProperties(boolean enabled, @Nullable String name, @Nullable String host, int port,
			@Nullable String bindHost, @Nullable Integer bindPort, List<NodeAddress> seedNodes, List<String> roles,
			@Nullable String appVersion, int minMembers, Map<String, Integer> minMembersByRole,
			Map<String, String> metadata, Ssl ssl, Security security, Quorum quorum, Downing downing,
			FailureDetector failureDetector, Duration weaklyUpAfter, Duration formationTimeout,
			@Nullable Duration joinTimeout, Duration shutdownDelay, Duration shutdownTimeout, OnRemoved onRemoved,
			OnForeignCluster onForeignCluster) {
		this(enabled, name, host, port, bindHost, bindPort, seedNodes, roles, appVersion, minMembers, minMembersByRole,
				metadata, ssl, security, quorum, downing, failureDetector, weaklyUpAfter, formationTimeout, joinTimeout,
				shutdownDelay, shutdownTimeout, onRemoved, onForeignCluster, 1);
	}

	/**
	 * SSL properties.
	 *
	 * @param enabled Whether to use mutual TLS between members. Enabled automatically if
	 * 'bundle' is set.
	 * @param bundle Name of the SSL bundle with the certificate of this node and the
	 * certificate authorities that it trusts.
	 * @param peerName DNS name that the certificates of all nodes contain, for nodes
	 * whose addresses change. By default, the certificate of each node must name its
	 * host.
	 */
	public record Ssl(@Nullable Boolean enabled, @Nullable String bundle, @Nullable String peerName) {

		boolean isActive() {
			return (this.enabled != null) ? this.enabled : this.bundle != null;
		}

	}

	/**
	 * Security properties.
	 *
	 * @param insecure Whether to allow addresses other than loopback without TLS. Any
	 * process that can reach the port can then join the cluster and remove members.
	 * @param allowCommands Whether to accept commands of clusterctl on the cluster port,
	 * where Spring Security does not apply. The access of the endpoint must be
	 * unrestricted as well.
	 * @param secret Secret of at least 32 characters that all nodes share, for mutual TLS
	 * without certificates. Create one with 'openssl rand -hex 32'.
	 * @param acceptedSecrets Further secrets that this node accepts from others, while
	 * the secret is rotated.
	 */
	public record Security(@DefaultValue("false") boolean insecure, @DefaultValue("false") boolean allowCommands,
			@Nullable String secret, @DefaultValue List<String> acceptedSecrets) {

		/**
		 * Creates the properties.
		 */
		@ConstructorBinding
		public Security {
		}

		/**
		 * Creates the properties without a secret.
		 * @param insecure whether to allow addresses other than loopback without TLS
		 * @param allowCommands whether to accept commands on the cluster port
		 */
		public Security(boolean insecure, boolean allowCommands) {
			this(insecure, allowCommands, null, List.of());
		}

		@Override
		public String toString() {
			return "Security[insecure=%s, allowCommands=%s, secret=%s, acceptedSecrets=%s]".formatted(this.insecure,
					this.allowCommands, (this.secret != null) ? "******" : null,
					Collections.nCopies(this.acceptedSecrets.size(), "******"));
		}

	}

	/**
	 * Quorum properties.
	 *
	 * @param mode Voters that decide which group of members is the primary one. Only the
	 * primary group has leaders and removes members. A change takes effect once all nodes
	 * have the same value. With 'clusterboot.contact-points.jdbc' and no seed nodes, the
	 * default is 'witness'.
	 * @param expireAfter Time after which the vote of a seed node that does not respond
	 * expires in a group without a majority, or 'never'. After this time, both sides of a
	 * network partition may have a leader, but singletons and locks keep waiting.
	 * @param crashExpireAfter Time after which the vote of a seed node whose port refuses
	 * connections expires in a group without a majority. If 'expire-after' is 'never',
	 * the vote expires only if this property is set.
	 * @param keysAfterExpiry Whether a leader grants singletons and locks although it
	 * owes its majority to expired votes. A long network partition then gives them two
	 * owners.
	 * @param longLease Time for which a cluster of several members without seed nodes
	 * keeps its leader while the witness is away. If the leader and all its deputies
	 * crash, the next leader waits for this time.
	 */
	public record Quorum(@DefaultValue("seeds") QuorumMode mode, @DefaultValue("10m") VoteExpiry expireAfter,
			@DefaultValue("30s") Duration crashExpireAfter, @DefaultValue("false") boolean keysAfterExpiry,
			@DefaultValue("60s") Duration longLease) {

		/**
		 * Creates the properties.
		 */
		@ConstructorBinding
		public Quorum {
		}

		/**
		 * Creates the properties with the default values of the other ones.
		 * @param mode the voters
		 * @param expireAfter the time after which the vote of a silent seed node expires
		 * @param crashExpireAfter the same for a seed node that refuses connections
		 */
		public Quorum(QuorumMode mode, VoteExpiry expireAfter, Duration crashExpireAfter) {
			this(mode, expireAfter, crashExpireAfter, QuorumSettings.DEFAULT.keysAfterExpiry(),
					QuorumSettings.DEFAULT.longLease());
		}

	}

	/**
	 * Properties for the removal of unreachable members.
	 *
	 * @param stableAfter Time that members must be unreachable before the primary group
	 * removes them. By default, it depends on the size of the cluster.
	 * @param crashStableAfter Time that members must be unreachable before the primary
	 * group removes them if all of them refuse connections, as after a crash.
	 * @param downIndirectlyConnected Whether to remove as few members as necessary so
	 * that all remaining members can reach each other.
	 */
	public record Downing(@Nullable Duration stableAfter, @DefaultValue("2s") Duration crashStableAfter,
			@DefaultValue("false") boolean downIndirectlyConnected) {

	}

	/**
	 * Failure detector properties.
	 *
	 * @param heartbeatInterval Time between two heartbeats to a member.
	 * @param threshold Value of phi at which a member is suspected. Higher values cause
	 * fewer false suspicions but delay detection.
	 * @param acceptablePause Delay of a heartbeat, in addition to the expected interval,
	 * that is tolerated before a member is suspected.
	 * @param minDeviation Minimum standard deviation of the heartbeat intervals that is
	 * used to calculate phi.
	 * @param observers Number of members that observe each member.
	 * @param reachability Rule that decides from the reports of the observers whether a
	 * member is unreachable.
	 * @param localHealth Whether a member that is slow or was paused waits longer before
	 * it reports other members.
	 */
	public record FailureDetector(@DefaultValue("1s") Duration heartbeatInterval, @DefaultValue("8") double threshold,
			@DefaultValue("3s") Duration acceptablePause, @DefaultValue("100ms") Duration minDeviation,
			@DefaultValue("10") int observers, @DefaultValue("verdict") ReachabilityRule reachability,
			@DefaultValue("true") boolean localHealth) {

	}

}
