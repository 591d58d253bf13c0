package com.example.shop;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeId;
import io.clusterboot.RoleLeaderChangedEvent;

import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the members and the role leaders, as its listeners have received them. */
@RestController
class MemberController {

	private final Map<NodeId, Member> members = new ConcurrentHashMap<>();

	private final Map<String, String> roleLeaders = new ConcurrentHashMap<>();

	@EventListener
	void onUp(MemberUpEvent event) {
		this.members.put(event.member().id(), event.member());
	}

	@EventListener
	void onRemoved(MemberRemovedEvent event) {
		this.members.remove(event.member().id());
	}

	@EventListener
	void onRoleLeaderChanged(RoleLeaderChangedEvent event) {
		Member leader = event.leader();
		if (leader == null) {
			this.roleLeaders.remove(event.role());
		}
		else {
			this.roleLeaders.put(event.role(), leader.address().toString());
		}
	}

	/** A former incarnation that was not removed appears as a further entry. */
	@GetMapping("/members")
	List<Entry> members() {
		return this.members.values()
			.stream()
			.map((member) -> new Entry(member.address().toString(), member.roles()))
			.toList();
	}

	@GetMapping("/role-leaders")
	Map<String, String> roleLeaders() {
		return this.roleLeaders;
	}

	record Entry(String address, Set<String> roles) {
	}

}
