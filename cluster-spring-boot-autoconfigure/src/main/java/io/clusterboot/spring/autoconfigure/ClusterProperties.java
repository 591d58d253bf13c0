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
import io.clusterboot.settings.ReachabilityRule;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * {@link ConfigurationProperties Properties} for membership in a cluster.
 * <p>
 * If one parameter's name is a prefix of another's, the parameter with the shorter name
 * must come first, because the configuration processor searches the descriptions by
 * prefix.
 *
 * @param enabled Whether the application becomes a member of a cluster. With 'false', the
 * application opens no cluster port and runs on its own.
 * @param name Name of the cluster, which must be the same on all members. A node that
 * tries to join with another name is rejected. Defaults to the value of
 * 'spring.application.name', or to 'cluster'.
 * @param host Host name or IP address at which the other members reach this member. Set
 * it if they cannot reach the default host, as behind address translation. The default is
 * the entry of 'clusterboot.seed-nodes' that resolves to this machine and has this
 * member's port. Without such an entry, the default is an IP address of the machine,
 * preferably a private one, or one in 'clusterboot.preferred-networks' if that is set.
 * Unless 'clusterboot.security.secret', an SSL bundle or 'clusterboot.security.insecure'
 * is configured, '127.0.0.1' is used in place of the machine's address.
 * @param port Port at which the other members reach this member (the cluster port). Open
 * it between all members, in both directions. Use '0' to pick a free port.
 * @param bindHost Host name or IP address to listen on. Set it to '0.0.0.0' if
 * 'clusterboot.host' is not an address of this machine, as in a container with a
 * published port. Defaults to the value of 'clusterboot.host'.
 * @param bindPort Port to listen on. Set it if a container or a firewall maps
 * 'clusterboot.port' to another port. Defaults to the value of 'clusterboot.port'.
 * @param seedNodes Fixed addresses (host:port) of the seed nodes, which a starting node
 * contacts to join the cluster. An entry without a port uses the value of
 * 'clusterboot.port'. Seed nodes also vote for the leader, so the list must be the same
 * on all members. Without seed nodes and without 'clusterboot.contact-points', a starting
 * node forms a cluster of its own.
 * @param roles Labels of this member, such as 'worker'. A job, an entity type or a
 * message that names a role goes only to members with that role.
 * @param appVersion Version of the application, which /actuator/cluster shows for this
 * member. Give each release its own version, so that cache evictions stay reliable if a
 * release changes its cache keys. Defaults to the value of 'spring.application.version'.
 * @param minMembers Number of members that must have joined before any of them becomes
 * UP, which means that it can take work. Raise it if a new cluster must not start its
 * work with fewer members.
 * @param minMembersByRole Number of members with a role that must have joined before any
 * member becomes UP and can take work. For example,
 * 'clusterboot.min-members-by-role.worker=2' waits for two members with the role
 * 'worker'.
 * @param metadata Named values that describe this member, such as
 * 'clusterboot.metadata.zone=eu-1'. All members can read them with Member.metadata().
 * @param ssl SSL properties.
 * @param security Security properties.
 * @param quorum Quorum properties.
 * @param downing Properties for the removal of unreachable members.
 * @param failureDetector Failure detector properties.
 * @param weaklyUpAfter Time after which a joining member is admitted although not all
 * members have confirmed the join, for example because one of them is unreachable. The
 * joining member then has the status WEAKLY_UP, and takes no jobs or entities until it is
 * UP.
 * @param formationTimeout Time for which a starting seed node looks for the other seed
 * nodes before it may form a cluster without them. If starting nodes find each other only
 * through a database, DNS or Kubernetes, the node with the lowest address forms the
 * cluster after this time. A starting node waits longer for nodes that accept connections
 * but have not answered yet, so a slow start needs no higher value.
 * @param joinTimeout Maximum time for which a starting node tries to join a cluster.
 * After this time, the application is closed with exit code 1. By default, the node tries
 * indefinitely.
 * @param shutdownDelay Time for which a stopping application keeps serving requests, so
 * that load balancers and other members can switch to the remaining members. Make it
 * longer than your load balancer needs to notice that a member is not ready. Applies only
 * if the application has a web or gRPC server and the cluster has other members.
 * @param onRemoved What this node does when the other members have removed it from the
 * cluster, as after a long pause: join again, close the application, or keep the
 * application running without a cluster.
 * @param onForeignCluster What this member does when it finds a second cluster with the
 * same name: let the members of one cluster join the other cluster, or only report the
 * second cluster, in which case both clusters keep running all jobs.
 * @param timeoutFactor Factor from 1 to 10 that multiplies the timeouts after which a
 * silent member is considered failed and loses its work. Raise it on all members if your
 * processes pause for more than a few seconds, as in garbage collections or under a low
 * CPU limit. After a real failure, the time until another member takes over a job, a lock
 * or an entity grows by the same factor. Jobs, locks and entities tolerate the longer
 * pauses only once all members have the higher value.
 * @param formerTimeoutFactor Value that 'clusterboot.timeout-factor' had before you
 * lowered it. Set this property in the update that lowers the factor, if all seed nodes
 * restart at once. The restarted seed nodes then wait for work that still runs with the
 * longer timeouts. Remove the property in a later update.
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
		@DefaultValue("rejoin") OnRemoved onRemoved, @DefaultValue("merge") OnForeignCluster onForeignCluster,
		@DefaultValue("1") int timeoutFactor, @DefaultValue("1") int formerTimeoutFactor) {

	/**
	 * Creates the properties without the empty entries of lists.
	 */
	public ClusterProperties {
		seedNodes = seedNodes.stream().filter(Objects::nonNull).toList();
		roles = roles.stream().filter(StringUtils::hasText).toList();
	}

	/**
	 * SSL properties.
	 *
	 * @param enabled Whether the members use mutual TLS with certificates. Enabled
	 * automatically if 'clusterboot.ssl.bundle' is set.
	 * @param bundle Name of the SSL bundle, from 'spring.ssl.bundle', with the
	 * certificate of this member and the certificate authorities that this member trusts.
	 * Setting a bundle turns on mutual TLS between the members.
	 * @param peerName DNS name that the certificates of all members contain. Set it if
	 * the members' addresses change, as those of pods do. By default, each member's
	 * certificate must contain the host name or IP address of that member.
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
	 * process that can reach the cluster port can then join the cluster and remove
	 * members, so use it only in a network that you trust.
	 * @param allowCommands Whether clusterctl may send commands, such as 'drain', to the
	 * cluster port, where Spring Security does not apply. Commands also need
	 * 'management.endpoint.cluster.access=unrestricted'.
	 * @param secret Secret of at least 32 characters that all members share, for mutual
	 * TLS without certificates. Create one with 'openssl rand -hex 32'.
	 * @param acceptedSecrets Further secrets that this member accepts from other members
	 * and from joining nodes. Use this list to change 'clusterboot.security.secret' in
	 * rolling updates, during which the members have different secrets.
	 */
	public record Security(@DefaultValue("false") boolean insecure, @DefaultValue("false") boolean allowCommands,
			@Nullable String secret, @DefaultValue List<String> acceptedSecrets) {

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
	 * @param mode Voters that decide which group of members has the leader, and so runs
	 * the jobs, when the network is split: the seed nodes, the seed nodes and a witness
	 * (a row in your database or a Kubernetes Lease), or none. With 'none', each side of
	 * a split runs the jobs. A change takes effect once all members have the same value.
	 * With 'clusterboot.contact-points.jdbc' and no seed nodes, the default is 'witness'.
	 * @param expireAfter Time after which the vote of a seed node that does not respond
	 * expires. Members that lack a majority of the seed nodes then elect a leader without
	 * that seed node, so that members are admitted and removed again. Both sides of a
	 * split may then have a leader, so jobs and locks still wait for the missing seed
	 * nodes. With 'never', members without a majority have no leader until the seed nodes
	 * return.
	 * @param crashExpireAfter Time after which the vote of a seed node expires if its
	 * port refuses connections, as after a crash. Members that lack a majority of the
	 * seed nodes then elect a leader without that seed node. Raise this time if a
	 * firewall may refuse connections to running seed nodes. With
	 * 'clusterboot.quorum.expire-after=never', such a vote expires only if you set this
	 * property explicitly.
	 * @param keysAfterExpiry Whether jobs, locks and entities continue when most seed
	 * nodes have been silent for 'clusterboot.quorum.expire-after' (10m), or have refused
	 * connections for 'clusterboot.quorum.crash-expire-after' (30s). By default, jobs,
	 * locks and entities wait for those seed nodes. With 'true', a long split lets a job
	 * run, or a lock be held, on both sides.
	 * @param longLease Time for which a cluster of several members without
	 * 'clusterboot.seed-nodes' keeps its leader while its witness (the database or the
	 * Kubernetes API) does not answer. A higher value bridges longer outages. In return,
	 * jobs and locks wait for this whole time if the leader crashes together with all its
	 * deputies (the up to five members that stand ready to replace it).
	 */
	public record Quorum(@DefaultValue("seeds") QuorumMode mode, @DefaultValue("10m") VoteExpiry expireAfter,
			@DefaultValue("30s") Duration crashExpireAfter, @DefaultValue("false") boolean keysAfterExpiry,
			@DefaultValue("60s") Duration longLease) {

	}

	/**
	 * Properties for the removal of unreachable members.
	 *
	 * @param stableAfter Time for which a member must be unreachable before the leader
	 * removes it. Raise it if members should stay in the cluster during longer network
	 * outages. By default, the time depends on the size of the cluster: 7s with 5
	 * members, and 30s with 1000.
	 * @param crashStableAfter Time after which the leader removes unreachable members if
	 * all of them refuse connections, as after a crash. This time replaces the longer
	 * 'clusterboot.downing.stable-after' in that case.
	 * @param downIndirectlyConnected Whether the leader also removes members that reach
	 * only some of the other members, as behind a faulty firewall rule. The leader
	 * removes as few members as necessary so that all remaining members reach each other.
	 * By default, such members stay.
	 */
	public record Downing(@Nullable Duration stableAfter, @DefaultValue("2s") Duration crashStableAfter,
			@DefaultValue("false") boolean downIndirectlyConnected) {

	}

	/**
	 * Failure detector properties.
	 *
	 * @param heartbeatInterval Time between two heartbeats, with which a member checks
	 * that another member is alive. A shorter time detects failures sooner, and causes
	 * more traffic.
	 * @param threshold How unusual the delay of a heartbeat must be before a member is
	 * suspected of having failed, from 1 to 16 (the value of phi in an accrual failure
	 * detector). Higher values cause fewer false suspicions but delay detection.
	 * @param acceptablePause Time by which a heartbeat may be late before the member is
	 * suspected of having failed. Raise it if long garbage collections or a slow network
	 * make healthy members unreachable.
	 * @param minDeviation Smallest standard deviation that the failure detector assumes
	 * for the intervals between heartbeats. This minimum keeps a slight delay from
	 * causing a suspicion on a very steady network. A higher value delays detection.
	 * @param observers Number of members that watch each member with heartbeats, from 4
	 * to 50. Use the same value on all members. A new value takes effect once all members
	 * have it.
	 * @param reachability Whether a member counts as unreachable only when several of its
	 * observers (the members that watch it) cannot reach it ('verdict'), or as soon as
	 * one observer cannot reach it ('any-observer', as in Akka). With the default, one
	 * bad connection does not make a member unreachable.
	 * @param localHealth Whether a member that is itself slow or was paused waits longer
	 * before it reports other members as unreachable. This keeps an overloaded member
	 * from reporting healthy members.
	 */
	public record FailureDetector(@DefaultValue("1s") Duration heartbeatInterval, @DefaultValue("8") double threshold,
			@DefaultValue("3s") Duration acceptablePause, @DefaultValue("100ms") Duration minDeviation,
			@DefaultValue("10") int observers, @DefaultValue("verdict") ReachabilityRule reachability,
			@DefaultValue("true") boolean localHealth) {

	}

}
