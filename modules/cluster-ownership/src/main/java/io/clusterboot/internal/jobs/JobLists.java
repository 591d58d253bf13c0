package io.clusterboot.internal.jobs;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.JobList.Reference;
import org.jspecify.annotations.Nullable;

/** The lists that this member knows, and which one each other member refers to. */
final class JobLists {

	/** Beyond this number, the lists that no member refers to are dropped. */
	private static final int MAX_UNUSED = 64;

	private final Map<String, JobList> byDigest = new HashMap<>();

	/** The last reference of each member for which the list is known. */
	private final Map<NodeId, Reference> resolved = new HashMap<>();

	private final Map<Member, Reference> unresolved = new HashMap<>();

	void add(JobList list) {
		if (this.byDigest.size() > this.resolved.size() + MAX_UNUSED) {
			this.byDigest.keySet().retainAll(this.resolved.values().stream().map(Reference::digest).toList());
		}
		this.byDigest.put(list.digest(), list);
	}

	/** Reads the metadata, and returns the members that have a new list. */
	Map<NodeId, Reference> resolve(ClusterState state) {
		Map<NodeId, Reference> changed = new HashMap<>();
		Set<NodeId> listed = new HashSet<>();
		this.unresolved.clear();
		for (Member member : state.members()) {
			Reference reference = member.id().equals(state.self()) ? null : Reference.of(member);
			if (reference != null) {
				listed.add(member.id());
				if (!this.byDigest.containsKey(reference.digest())) {
					this.unresolved.put(member, reference);
				}
				else if (!reference.equals(this.resolved.put(member.id(), reference))) {
					changed.put(member.id(), reference);
				}
			}
		}
		this.resolved.keySet().retainAll(listed);
		return changed;
	}

	/** Returns the last known list of a member; null if there is none. */
	@Nullable JobList of(NodeId member) {
		Reference reference = this.resolved.get(member);
		return (reference != null) ? this.byDigest.get(reference.digest()) : null;
	}

	boolean areComplete() {
		return this.unresolved.isEmpty();
	}

	/** Returns, for each unknown digest, a reachable member that has its list. */
	Map<String, NodeId> missing() {
		Map<String, NodeId> missing = new HashMap<>();
		this.unresolved.forEach((member, reference) -> {
			if (member.reachable()) {
				missing.put(reference.digest(), member.id());
			}
		});
		return missing;
	}

}
