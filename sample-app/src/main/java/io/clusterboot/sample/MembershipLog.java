package io.clusterboot.sample;

import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ForeignClusterDetectedEvent;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberReachableEvent;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.NodeAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Logs the events of the cluster, and keeps the latest events for the first card of the
 * page. Each line starts with the address of this member, because the members of
 * {@link ThreeNodeDemo} share one log.
 */
@RestController
class MembershipLog {

	private static final Logger logger = LoggerFactory.getLogger(MembershipLog.class);

	private static final int KEPT_EVENTS = 8;

	private final Deque<Heard> heard = new ConcurrentLinkedDeque<>();

	@EventListener
	void onMember(MemberEvent event) {
		logger.info("{} sees {} {}", self(event), event.member().address(), event.status());
		keep(event, event.member().address());
	}

	@EventListener
	void onLeader(LeaderChangedEvent event) {
		logger.info("{} sees the leader {}", self(event), (event.leader() != null) ? event.leader().address() : "gone");
		keep(event, (event.leader() != null) ? event.leader().address() : "no leader");
	}

	@EventListener
	void onUnreachable(MemberUnreachableEvent event) {
		logger.warn("{} sees {} unreachable, {}", self(event), event.member().address(),
				event.unreachability().evidence());
		keep(event, event.member().address());
	}

	@EventListener
	void onReachable(MemberReachableEvent event) {
		logger.info("{} sees {} reachable again", self(event), event.member().address());
		keep(event, event.member().address());
	}

	@EventListener
	void onForeignCluster(ForeignClusterDetectedEvent event) {
		logger.warn("{} met the foreign cluster {} at {}", self(event), event.foreignId(), event.contact());
		keep(event, event.contact());
	}

	/** Returns the latest events, the newest first. */
	@GetMapping("/heard")
	List<Heard> heard() {
		return List.copyOf(this.heard);
	}

	private void keep(ClusterEvent event, Object subject) {
		this.heard.addFirst(new Heard(Instant.now(), event.getClass().getSimpleName(), subject.toString()));
		if (this.heard.size() > KEPT_EVENTS) {
			this.heard.removeLast();
		}
	}

	private static NodeAddress self(ClusterEvent event) {
		return event.state().self().address();
	}

	/**
	 * An event that a listener has received.
	 *
	 * @param time when the listener received the event
	 * @param event the type of the event, such as {@code MemberUpEvent}
	 * @param subject the address of the member that the event is about
	 */
	record Heard(Instant time, String event, String subject) {
	}

}
