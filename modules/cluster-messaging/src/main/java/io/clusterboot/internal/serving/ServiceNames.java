package io.clusterboot.internal.serving;

import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.ServerKind;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a name with several meanings stands for: a role before another
 * application, and both before the cluster. Only members with a server count. A decision
 * outlasts these members, so that no other application gets their calls while they are
 * away. Thread-safe.
 */
public final class ServiceNames {

	private final ServerKind kind;

	private final NavigableSet<String> takenByRoles = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private volatile boolean clusterNameIsService;

	private volatile @Nullable ServiceDirectory last;

	public ServiceNames(ServerKind kind) {
		this.kind = kind;
	}

	/** Returns the directory of a state, and learns the meanings of its names. */
	@SuppressWarnings("ReferenceEquality") // a comparison of all members costs more
	public ServiceDirectory in(ClusterState state) {
		ServiceDirectory last = this.last;
		return (last != null && last.state() == state) ? last : learn(state);
	}

	private synchronized ServiceDirectory learn(ClusterState state) {
		List<Member> servers = state.members()
			.stream()
			.filter((member) -> member.metadata().containsKey(this.kind.portKey()))
			.toList();
		Set<String> applications = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		Set<String> roles = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Member member : servers) {
			String application = ServiceDirectory.asHost(MemberKind.applicationOf(member, state));
			applications.add(application);
			member.roles()
				.stream()
				.map(ServiceDirectory::asHost)
				.filter((role) -> !role.equalsIgnoreCase(application))
				.forEach(roles::add);
		}
		String cluster = ServiceDirectory.asHost(state.name());
		if (applications.contains(cluster) || roles.contains(cluster)) {
			this.clusterNameIsService = true;
		}
		roles.stream().filter(applications::contains).forEach(this.takenByRoles::add);
		ServiceDirectory directory = new ServiceDirectory(state, this.kind,
				Collections.unmodifiableSet(new TreeSet<>(this.takenByRoles)));
		this.last = directory;
		return directory;
	}

	/** Returns whether a name is that of the cluster, and of no role or application. */
	public boolean meansCluster(String name, ClusterState state) {
		return !this.clusterNameIsService
				&& ServiceDirectory.asHost(name).equalsIgnoreCase(ServiceDirectory.asHost(state.name()));
	}

}
