package io.clusterboot.internal.spring.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.offers.OfferList;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a {@link NameConflict} when the members or their offers change. Each member
 * shows it in its endpoint, and those of the affected applications log it once.
 */
public final class NameWatch implements AutoCloseable {

	/** Lets one check cover a burst of changes. */
	private static final long DELAY_MS = 500;

	private static final int MAX_SHOWN = 10;

	private final Cluster cluster;

	private final NodeServices node;

	private final Timer timer;

	private final Alarm alarm;

	private final Runnable unregister;

	private final Cluster.@Nullable Subscription subscription;

	public NameWatch(Cluster cluster) {
		this.cluster = cluster;
		this.node = NodeServices.of(cluster);
		this.timer = this.node.newTimer();
		this.alarm = new Alarm(this.timer, this::check);
		this.unregister = this.node.offers().onChange(this::checkSoon);
		this.subscription = NodeServices.observe(cluster, this::onEvent);
	}

	private void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent) {
			checkSoon();
		}
	}

	private void checkSoon() {
		this.alarm.setFor(Timer.now() + DELAY_MS);
	}

	private void check() {
		ClusterState state = this.cluster.state();
		Map<String, Set<OfferList>> applications = new HashMap<>();
		for (Member member : state.members()) {
			OfferList offers = this.node.offers().of(member.id());
			if (offers != null) {
				applications.computeIfAbsent(applicationOf(member, state), (first) -> new HashSet<>()).add(offers);
			}
		}
		List<NameConflict> conflicts = (applications.size() > 1) ? NameConflict.among(applications) : List.of();
		String own = state.selfMember().map((self) -> applicationOf(self, state)).orElse("");
		for (NameConflict conflict : conflicts) {
			if (conflict.code().containsKey(own)) {
				this.node.notices().warnOnce("membership.name-conflict", conflict.subject(), conflict.describe());
			}
		}
		this.node.problems().setNameConflicts(conflicts.stream().limit(MAX_SHOWN).map(NameConflict::describe).toList());
	}

	private static String applicationOf(Member member, ClusterState state) {
		return member.metadata().getOrDefault(ReplicaWatch.APPLICATION_KEY, state.name());
	}

	@Override
	public void close() {
		// a mock of the cluster returns none
		if (this.subscription != null) {
			this.subscription.close();
		}
		this.unregister.run();
		this.timer.close();
	}

}
