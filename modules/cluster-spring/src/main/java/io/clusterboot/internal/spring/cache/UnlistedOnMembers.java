package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.serving.MemberKind;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.messaging.Messenger;

/**
 * Warns of a member that keeps a cache without listing it, and so sends no evictions.
 * That member cannot know that it should. Each member asks only the next few of each
 * kind, among which some member finds one that differs.
 */
final class UnlistedOnMembers {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** Limits the questions if there is a cache for each tenant. */
	private static final int MAX_CACHES = 32;

	private static final int ASKED_OF_KIND = 2;

	private final Cluster cluster;

	private final Messenger messenger;

	/** For each member, the caches about which it is not asked again. */
	private final Map<NodeId, Set<String>> settled = new ConcurrentHashMap<>();

	UnlistedOnMembers(Cluster cluster, Messenger messenger) {
		this.cluster = cluster;
		this.messenger = messenger;
	}

	/** Asks members about the caches that they have not had so far. Does not block. */
	void ask(List<String> caches) {
		List<String> shuffled = new ArrayList<>(caches);
		Collections.shuffle(shuffled);
		List<Member> members = this.cluster.state().members();
		this.settled.keySet()
			.retainAll(members.stream().map(Member::id).collect(Collectors.toCollection(HashSet::new)));
		for (Member member : nextOfEachKind(members, this.cluster.self())) {
			Set<String> done = this.settled.computeIfAbsent(member.id(), (id) -> ConcurrentHashMap.newKeySet());
			shuffled.stream().filter(done::add).limit(MAX_CACHES).forEach((cache) -> ask(member, cache, done));
		}
	}

	/** Members with the same roles and application are of one kind. */
	static List<Member> nextOfEachKind(List<Member> members, NodeId self) {
		Map<MemberKind, Integer> taken = new HashMap<>();
		List<Member> next = new ArrayList<>();
		for (Member member : members.stream()
			.filter((other) -> other.reachable() && !other.id().equals(self))
			.sorted(Comparator.comparing((Member other) -> other.id().compareTo(self) < 0).thenComparing(Member::id))
			.toList()) {
			if (taken.merge(MemberKind.of(member), 1, Integer::sum) <= ASKED_OF_KIND) {
				next.add(member);
			}
		}
		return next;
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the callback receives a failure
	private void ask(Member member, String cache, Set<String> done) {
		Question.CACHE.ask(member.id(), cache, this.messenger, TIMEOUT).whenComplete((findings, failure) -> {
			if (failure != null || findings.isEmpty()) {
				Loggers.MESSAGING.debug("No answer about cache '{}' from {}", cache, member.address(), failure);
				done.remove(cache);
			}
			else if (findings.get(0).state().equals(CacheFindings.UNSHARED)) {
				Loggers.MESSAGING
					.warn("Another member does not list a cache: '{}' on {}. Its evictions do not reach this member, "
							+ "which serves the old value for up to {}. Give all members the same {} and clusterboot.hibernate.enabled.",
							Printable.of(cache), member.address(), ClusterCaches.MAX_AGE_PROPERTY,
							ClusterCaches.PROPERTY);
			}
		});
	}

}
