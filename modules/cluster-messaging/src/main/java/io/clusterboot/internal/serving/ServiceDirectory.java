package io.clusterboot.internal.serving;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ServerKind;
import org.jspecify.annotations.Nullable;

/**
 * Finds the servers of one kind by the name of their service, for HTTP and gRPC clients
 * alike. A member is listed under its roles, or without one under its application. Names
 * are compared as host names: in any letter case, and with a hyphen for each underscore
 * and space.
 *
 * @param state the members
 * @param kind the servers to find
 * @param takenByRoles the names that find no application, in any letter case, because
 * another application has them as roles
 */
public record ServiceDirectory(ClusterState state, ServerKind kind, Set<String> takenByRoles) {

	/** Returns the members that get the calls for a name. */
	public List<Member> find(String name) {
		List<Member> listed = serving(isListedUnder(name));
		return listed.isEmpty() ? serving(isOfApplication(name)) : listed;
	}

	/** Returns the members that get the calls for any member. */
	public List<Member> all() {
		return serving((member) -> true);
	}

	/** Returns each member that some name may find. */
	public List<Member> callable() {
		return this.state.members().stream().filter(this::isCallable).toList();
	}

	/** Returns the sorted names under which the callable members are listed. */
	public List<String> names() {
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		callable().stream().flatMap(this::namesOf).forEach(names::add);
		return List.copyOf(names);
	}

	/** Returns the members with a role or an application, callable or not. */
	public List<Member> named(String name) {
		return this.state.members().stream().filter(isListedUnder(name).or(isOfApplication(name))).toList();
	}

	/** Returns where this node reaches the server of a member; null if it has none. */
	public @Nullable NodeAddress serverOf(Member member) {
		return this.kind.of(member, this.state.self().address());
	}

	/**
	 * Returns why a name finds nothing, as text.
	 * @param name the name; empty for all members
	 * @param candidates the members that the name stands for
	 */
	public String whyNone(String name, List<Member> candidates) {
		if (this.state.members().isEmpty()) {
			List<String> reasons = this.state.blockedBy();
			return "this node is not a member of a cluster"
					+ (reasons.isEmpty() ? "" : " (" + String.join("; ", reasons) + ")");
		}
		String obstacles = String.join("; ",
				candidates.stream().map((member) -> member.address() + " " + obstacleOf(member)).toList());
		if (candidates.stream().anyMatch((member) -> member.reachable() && isAdmitted(member))) {
			return obstacles;
		}
		return "there is no reachable UP or WEAKLY_UP member"
				+ (name.isEmpty() ? "" : " with the role '" + name + "', or of that application")
				+ (candidates.isEmpty() ? "" : " (" + obstacles + ")");
	}

	private static boolean isAdmitted(Member member) {
		return member.status() == MemberStatus.UP || member.status() == MemberStatus.WEAKLY_UP;
	}

	private List<Member> serving(Predicate<Member> wanted) {
		return ServingMembers.of(this.state, wanted.and(this::isCallable));
	}

	private boolean isCallable(Member member) {
		return obstacleOf(member) == null;
	}

	private @Nullable String obstacleOf(Member member) {
		if (!member.reachable()) {
			return "is unreachable";
		}
		if (!isAdmitted(member)) {
			return "is " + member.status();
		}
		if (member.isStandby()) {
			return "is on standby";
		}
		if (!ServerKind.isReady(member)) {
			return "is not ready (its runners have not ended, it refuses traffic, or its status is OUT_OF_SERVICE)";
		}
		return (serverOf(member) == null) ? "has no " + this.kind.portKey() + " in its metadata" : null;
	}

	private Predicate<Member> isListedUnder(String name) {
		String host = asHost(name);
		return (member) -> namesOf(member).anyMatch(host::equalsIgnoreCase);
	}

	private Predicate<Member> isOfApplication(String name) {
		String host = asHost(name);
		return (member) -> applicationOf(member).anyMatch(host::equalsIgnoreCase);
	}

	private Stream<String> namesOf(Member member) {
		return member.roles().isEmpty() ? applicationOf(member) : member.roles().stream().map(ServiceDirectory::asHost);
	}

	private Stream<String> applicationOf(Member member) {
		String name = asHost(MemberKind.applicationOf(member, this.state));
		return this.takenByRoles.contains(name) ? Stream.empty() : Stream.of(name);
	}

	/** Returns a name as it can stand in a URI. */
	public static String asHost(String name) {
		return name.strip().replace('_', '-').replace(' ', '-');
	}

}
