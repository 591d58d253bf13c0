package io.clusterboot.internal.spring.websocket;

import java.security.Principal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpSubscription;
import org.springframework.messaging.simp.user.SimpSubscriptionMatcher;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;

/**
 * Spring's local registry, with the users of the other members added. Spring's
 * {@code MultiServerUserRegistry} does not fit: it takes only whole copies, keeps them
 * until they expire, and counts a user once for each member.
 */
final class ClusterUserRegistry implements SimpUserRegistry, SmartApplicationListener {

	final SimpUserRegistry local;

	private final SmartApplicationListener listener;

	/** Null while the sessions are not shared. */
	volatile @Nullable SessionExchange exchange;

	ClusterUserRegistry(SimpUserRegistry local) {
		this.local = local;
		this.listener = (SmartApplicationListener) local;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return this.listener.supportsEventType(type);
	}

	@Override
	public int getOrder() {
		return this.listener.getOrder();
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		this.listener.onApplicationEvent(event);
		SessionExchange present = this.exchange;
		if (present != null) {
			present.schedule(SessionExchange.Update.CHANGES);
		}
	}

	private List<Map<String, Map<String, Map<String, String>>>> others() {
		SessionExchange present = this.exchange;
		return (present != null) ? present.usersOfReachableMembers() : List.of();
	}

	@Override
	public @Nullable SimpUser getUser(String name) {
		SimpUser here = this.local.getUser(name);
		return (here != null || others().stream().anyMatch((users) -> users.containsKey(name)))
				? new User(this, name, (here != null) ? here.getPrincipal() : null) : null;
	}

	@Override
	public Set<SimpUser> getUsers() {
		Set<SimpUser> all = new HashSet<>();
		this.local.getUsers().forEach((user) -> all.add(new User(this, user.getName(), user.getPrincipal())));
		others().forEach((users) -> users.keySet().forEach((name) -> all.add(new User(this, name, null))));
		return all;
	}

	@Override
	public int getUserCount() {
		return getUsers().size();
	}

	@Override
	public Set<SimpSubscription> findSubscriptions(SimpSubscriptionMatcher matcher) {
		return getUsers().stream()
			.flatMap((user) -> user.getSessions().stream())
			.flatMap((session) -> session.getSubscriptions().stream())
			.filter(matcher::match)
			.collect(Collectors.toSet());
	}

	/**
	 * Like Spring's own, it equals each user of that name, and has current sessions. The
	 * components of these records implement the getters of Spring's interfaces.
	 */
	private record User(ClusterUserRegistry registry, String getName,
			@Nullable Principal getPrincipal) implements SimpUser {

		@Override
		public boolean hasSessions() {
			return this.registry.getUser(this.getName) != null;
		}

		@Override
		public @Nullable SimpSession getSession(String id) {
			return getSessions().stream().filter((session) -> session.getId().equals(id)).findAny().orElse(null);
		}

		@Override
		public Set<SimpSession> getSessions() {
			SimpUser here = this.registry.local.getUser(this.getName);
			Set<SimpSession> all = new HashSet<>((here != null) ? here.getSessions() : Set.of());
			this.registry.others()
				.forEach((users) -> users.getOrDefault(this.getName, Map.of())
					.forEach((id, destinations) -> all.add(new Session(id, this, destinations))));
			return all;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof SimpUser that && this.getName.equals(that.getName());
		}

		@Override
		public int hashCode() {
			return this.getName.hashCode();
		}

		@Override
		public String toString() {
			return "name=" + this.getName + ", sessions=" + getSessions().size();
		}

	}

	private record Session(String getId, SimpUser getUser, Map<String, String> destinations) implements SimpSession {

		@Override
		public Set<SimpSubscription> getSubscriptions() {
			Set<SimpSubscription> all = new HashSet<>();
			this.destinations.forEach((id, destination) -> all.add(new Subscription(id, this, destination)));
			return all;
		}

		@Override
		public int hashCode() {
			return this.getId.hashCode();
		}

	}

	private record Subscription(String getId, SimpSession getSession,
			String getDestination) implements SimpSubscription {
	}

}
