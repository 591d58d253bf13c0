package io.clusterboot.spring.autoconfigure.actuate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.serving.ServingMembers;
import io.clusterboot.internal.spring.endpoint.Harmless;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of the handlers that the same members offer, for serialization to JSON.
 * They share one entry, so that the answer does not repeat the members for each handler.
 * A member that lacks the role of an exchange method does not count for that method.
 * Tools rely on the names, so they must not change.
 *
 * @param handlers the handlers, sorted by name
 * @param available the members that a router chooses from
 * @param waiting the members that could take over the singleton
 * @param unavailable all other members with these handlers
 */
record ServiceDescriptor(@Harmless List<Handler> handlers, @Harmless List<String> available,
		@Harmless List<String> waiting, @Harmless List<String> unavailable) {

	private static final Pattern WORKER = Pattern.compile("(.*)#\\d+", Pattern.DOTALL);

	/** Replicas share one list of offers, which is read only once. */
	private static List<ServiceDescriptor> allOf(ClusterState state, Map<NodeId, OfferList> lists) {
		Map<Handler, Providers> providers = new TreeMap<>(
				Comparator.comparing(Handler::name).thenComparing(Handler::kind));
		for (OfferList list : new HashSet<>(lists.values())) {
			for (Handler handler : handlersIn(list)) {
				Providers found = providers.computeIfAbsent(handler,
						(first) -> new Providers(new HashMap<>(), new HashMap<>()));
				boolean waits = list.contains(Kind.SINGLETON, handler.name())
						&& !list.contains(Kind.HANDLER, handler.name());
				(waits ? found.waiting() : found.started()).put(list, list.details(Kind.ROLE, handler.name()));
			}
		}
		Map<Providers, List<Handler>> groups = new LinkedHashMap<>();
		providers.forEach((handler, found) -> groups.computeIfAbsent(found, (first) -> new ArrayList<>()).add(handler));
		List<ServiceDescriptor> services = new ArrayList<>();
		groups.forEach((found, handlers) -> services
			.add(of(handlers, state, (member) -> hasRoles(member, found.started().get(lists.get(member.id()))),
					(member) -> hasRoles(member, found.waiting().get(lists.get(member.id()))))));
		return services;
	}

	private static boolean hasRoles(Member member, @Nullable List<String> roles) {
		return roles != null && member.roles().containsAll(roles);
	}

	private static List<Handler> handlersIn(OfferList list) {
		List<Handler> handlers = new ArrayList<>();
		list.of(Kind.POOL).forEach((offer) -> handlers.add(new Handler(offer.name(), "pool")));
		list.of(Kind.SINGLETON).forEach((offer) -> handlers.add(new Handler(offer.name(), "singleton")));
		for (Offer offer : list.of(Kind.HANDLER)) {
			Matcher worker = WORKER.matcher(offer.name());
			boolean inPool = worker.matches() && list.contains(Kind.POOL, worker.group(1));
			if (!inPool && !list.contains(Kind.SINGLETON, offer.name())) {
				handlers.add(new Handler(offer.name(), "listener"));
			}
		}
		return handlers;
	}

	private static ServiceDescriptor of(List<Handler> handlers, ClusterState state, Predicate<Member> started,
			Predicate<Member> waits) {
		Predicate<Member> available = serving(state, started);
		Predicate<Member> waiting = serving(state, waits);
		return new ServiceDescriptor(handlers, addresses(state, available), addresses(state, waiting),
				addresses(state, started.or(waits).and(available.or(waiting).negate())));
	}

	private static Predicate<Member> serving(ClusterState state, Predicate<Member> suitable) {
		Set<NodeId> serving = ServingMembers.of(state, suitable.and((member) -> !member.isStandby()))
			.stream()
			.map(Member::id)
			.collect(Collectors.toSet());
		return (member) -> member.reachable() && serving.contains(member.id());
	}

	private static List<String> addresses(ClusterState state, Predicate<Member> wanted) {
		return state.members().stream().filter(wanted).map((member) -> member.address().toString()).toList();
	}

	/** A handler, whose kind is {@code listener}, {@code pool} or {@code singleton}. */
	record Handler(String name, String kind) {
	}

	/** The lists that have a handler, each with the role that its callers demand. */
	private record Providers(Map<OfferList, List<String>> started, Map<OfferList, List<String>> waiting) {
	}

	/** All applications and handlers that this node knows. It asks no member for them. */
	record Overview(List<ApplicationDescriptor> applications,
			List<ServiceDescriptor> services) implements OperationResponseBody {

		static Overview of(ClusterState state, Function<NodeId, @Nullable OfferList> offers,
				BinaryOperator<String> sanitizer) {
			Map<NodeId, OfferList> lists = new HashMap<>();
			for (Member member : state.members()) {
				OfferList list = offers.apply(member.id());
				if (list != null) {
					lists.put(member.id(), list);
				}
			}
			return new Overview(
					ApplicationDescriptor.allOf(state, (member) -> lists.containsKey(member.id()), sanitizer),
					allOf(state, lists));
		}

	}

}
