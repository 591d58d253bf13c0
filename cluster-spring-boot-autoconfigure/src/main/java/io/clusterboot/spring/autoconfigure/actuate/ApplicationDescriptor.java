package io.clusterboot.spring.autoconfigure.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.serving.MemberKind;
import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.internal.spring.report.ReplicaWatch;
import org.jspecify.annotations.Nullable;

/**
 * A description of an application and its members, for serialization to JSON. Tools rely
 * on the names, so they must not change.
 */
record ApplicationDescriptor(@Harmless String name, @Harmless List<Replica> members) {

	/** Describes all applications, sorted by name. */
	static List<ApplicationDescriptor> allOf(ClusterState state, Predicate<Member> handlersKnown,
			BinaryOperator<String> sanitizer) {
		Map<String, List<Replica>> replicas = new TreeMap<>();
		for (Member member : state.members()) {
			replicas.computeIfAbsent(nameOf(member, state, sanitizer), (first) -> new ArrayList<>())
				.add(new Replica(member.address().toString(),
						member.appVersion().isEmpty() ? null : member.appVersion(), stateOf(member),
						handlersKnown.test(member)));
		}
		return replicas.entrySet()
			.stream()
			.map((entry) -> new ApplicationDescriptor(entry.getKey(), entry.getValue()))
			.toList();
	}

	/** The dashboard repeats this rule for its table of members. */
	private static String nameOf(Member member, ClusterState state, BinaryOperator<String> sanitizer) {
		String name = member.metadata().get(ReplicaWatch.APPLICATION_KEY);
		if (name != null) {
			return sanitizer.apply(ReplicaWatch.APPLICATION_KEY, name);
		}
		return MemberKind.applicationOf(member, state);
	}

	private static String stateOf(Member member) {
		if (!member.reachable()) {
			return "unreachable";
		}
		return (member.isStandby() && member.status() == MemberStatus.UP) ? "standby"
				: member.status().name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** A member of an application. */
	record Replica(String address, @Nullable String version, String state, boolean handlersKnown) {
	}

}
