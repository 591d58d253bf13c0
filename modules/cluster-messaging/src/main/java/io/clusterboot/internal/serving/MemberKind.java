package io.clusterboot.internal.serving;

import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.PassiveMembers;
import org.jspecify.annotations.Nullable;

/**
 * What the replicas of an application have in common, whatever their versions.
 *
 * @param application its name; null if it is that of the cluster
 * @param roles the roles of the members
 * @param passive whether they are lighthouses or have no messaging
 */
public record MemberKind(@Nullable String application, Set<String> roles, boolean passive) {

	/** The metadata that names the application of a member. */
	public static final String APPLICATION_KEY = "clusterboot.application";

	/** The metadata of a passive member. */
	public static final Map<String, String> PASSIVE = PassiveMembers.METADATA;

	private static final String LIGHTHOUSE = "lighthouse";

	/**
	 * Returns the name of the application of a member. A lighthouse has none, which would
	 * be the default name of its cluster.
	 */
	public static String applicationOf(Member member, ClusterState state) {
		return member.metadata().getOrDefault(APPLICATION_KEY, member.hasRole(LIGHTHOUSE) ? LIGHTHOUSE : state.name());
	}

	public static MemberKind of(Member member) {
		return new MemberKind(member.metadata().get(APPLICATION_KEY), member.roles(), PassiveMembers.includes(member));
	}

}
