package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.messaging.Messenger;

/**
 * Finds the members that keep a cache without listing it, and so send no evictions. Such
 * a member cannot know that it should, so this one distrusts the cache once in each
 * bound, until that member has gone.
 */
final class UnlistedOnMembers {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** Limits the questions in one bound, as there may be a cache for each tenant. */
	private static final int MAX_QUESTIONS = 256;

	private final Cluster cluster;

	private final Messenger messenger;

	private final Consumer<String> distrust;

	/** For each member, the caches about which it is not asked again. */
	private final Map<NodeId, Set<String>> settled = new ConcurrentHashMap<>();

	private final Set<Unlisted> found = ConcurrentHashMap.newKeySet();

	UnlistedOnMembers(Cluster cluster, Messenger messenger, Consumer<String> distrust) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.distrust = distrust;
	}

	/**
	 * Begins a bound, and asks members about the caches that they have not had so far.
	 * Does not block.
	 */
	void renew(List<String> caches) {
		ClusterState state = this.cluster.state();
		Set<String> stale = new HashSet<>();
		// A member that has gone may have written since the last call
		this.found.removeIf((unlisted) -> {
			stale.add(unlisted.cache());
			return state.member(unlisted.member()).isEmpty();
		});
		stale.forEach(this.distrust);
		this.settled.keySet().removeIf((id) -> state.member(id).isEmpty());
		List<String> shuffled = new ArrayList<>(caches);
		Collections.shuffle(shuffled);
		for (Member member : state.members()) {
			if (member.reachable() && !member.id().equals(state.self())) {
				Set<String> done = this.settled.computeIfAbsent(member.id(), (id) -> ConcurrentHashMap.newKeySet());
				shuffled.stream()
					.filter(done::add)
					.limit(1 + MAX_QUESTIONS / state.members().size())
					.forEach((cache) -> ask(member, cache, done));
			}
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the callback receives a failure
	private void ask(Member member, String cache, Set<String> done) {
		Question.CACHE.ask(member.id(), cache, this.messenger, TIMEOUT).whenComplete((findings, failure) -> {
			if (failure != null || findings.isEmpty()) {
				Loggers.MESSAGING.debug("No answer about cache '{}' from {}", cache, member.address(), failure);
				done.remove(cache);
			}
			else if (findings.get(0).state().equals(CacheFindings.UNSHARED)) {
				this.found.add(new Unlisted(member.id(), cache));
				this.distrust.accept(cache);
				Loggers.MESSAGING.warn(
						"Another member does not list a cache: '{}' on {}. It sends no evictions, so this member "
								+ "clears the cache once in each {}. Give all members the same {} and "
								+ "clusterboot.hibernate.enabled.",
						Printable.of(cache), member.address(), ClusterCaches.MAX_STALENESS_PROPERTY,
						ClusterCaches.PROPERTY);
			}
		});
	}

	private record Unlisted(NodeId member, String cache) {
	}

}
