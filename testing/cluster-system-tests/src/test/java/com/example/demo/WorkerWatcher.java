package com.example.demo;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.RoleLeaderChangedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class WorkerWatcher {

	private static final Logger logger = LoggerFactory.getLogger("demo");

	@EventListener
	void onUnreachable(MemberUnreachableEvent event) {
		logger.info("{} with the roles {} does not answer", event.member().address(), event.member().roles());
	}

	@EventListener(condition = "#event.role() == 'worker'")
	void onRoleLeader(RoleLeaderChangedEvent event) {
		Member leader = event.leader();
		logger.info("The leader of the workers is {}", (leader != null) ? leader.address() : "missing");
	}

	// All members receive the event, and the leader of the workers reports it
	@EventListener
	void onRemoved(MemberRemovedEvent event) {
		ClusterState state = event.state();
		if (event.member().hasRole("worker") && state.self().equals(state.roleLeaders().get("worker"))) {
			logger.warn("A worker is gone. Workers left: {}", state.upMembers("worker").size());
		}
	}

}
