package io.clusterboot.routing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.Offered;
import io.clusterboot.internal.offers.Offers;

/**
 * Which members have the handler of a router, at one version of the {@link Offers}.
 *
 * @param version that version
 * @param handler what is known of each member with the role; empty if all are treated
 * alike
 * @param form how these members have the handler
 */
record Supply(long version, Map<NodeId, Offered> handler, Form form) {

	static final Supply UNKNOWN = new Supply(-1, Map.of(), Form.ANY_MEMBER);

	/** A member that has a pool has the handler of its first worker. */
	static Supply of(Offers offers, List<Member> members, RouterSettings settings) {
		long version = offers.version();
		String name = (settings.pool() != null) ? Routee.workerName(settings.handler(), 0) : settings.handler();
		Map<NodeId, Offered> handler = new HashMap<>();
		members.forEach((member) -> handler.put(member.id(), offers.offered(member.id(), Kind.HANDLER, name)));
		if (offers.isSingleton(name, List.copyOf(handler.keySet()))) {
			// a version without the attribute would serve an instance that is not started
			Predicate<NodeId> guards = (member) -> offers.offered(member, Kind.SINGLETON, name) == Offered.YES;
			if (handler.keySet().stream().filter(guards).anyMatch((member) -> handler.get(member) == Offered.YES)) {
				handler.replaceAll((member, offered) -> guards.test(member) ? offered : Offered.NO);
			}
			return new Supply(version, handler, Form.SINGLETON);
		}
		if (offers.shareFirstList(handler.keySet())) {
			// all have the handler or none, so the list would not change the choice
			return new Supply(version, Map.of(), Form.ANY_MEMBER);
		}
		boolean lacking = !members.isEmpty() && handler.values().stream().allMatch(Offered.NO::equals);
		return lacking ? new Supply(version, Map.of(), Form.LACKING) : new Supply(version, handler, Form.ANY_MEMBER);
	}

	Offered at(NodeId member) {
		return this.handler.getOrDefault(member, Offered.UNKNOWN);
	}

	/** Whether the list of a member has not arrived yet. */
	boolean isPending(NodeId member) {
		return at(member) == Offered.AWAITED || at(member) == Offered.OVERDUE;
	}

	/** Whether a member announces its handlers, and is not known to have this one. */
	boolean isOptional(NodeId member) {
		return at(member) == Offered.NO || isPending(member);
	}

	/** How the members with the role have a handler. */
	enum Form {

		/** Each member that has it serves it. */
		ANY_MEMBER,

		/** The handler moves with a singleton, and is missing during a hand-over. */
		SINGLETON,

		/**
		 * None has it. An ask goes to them nevertheless, because one may have registered
		 * it a moment ago, and the others refuse at once.
		 */
		LACKING

	}

}
