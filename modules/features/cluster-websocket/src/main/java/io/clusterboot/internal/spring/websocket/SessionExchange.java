package io.clusterboot.internal.spring.websocket;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;

/**
 * Publishes the sessions of the local users, and keeps those of the other members.
 * <p>
 * An update lists sessions: user, id, the number of subscriptions or -1 for an ended
 * session, and the id and destination of each. It is cut into messages that begin with
 * the member, the kind of update, its length and their offset. A member that starts or
 * has a gap may have missed a request too, so it both sends and requests all sessions.
 */
final class SessionExchange implements TopicListener<Object> {

	private static final long MIN_DELAY_MS = 20;

	/** An update compares all sessions, so its delay grows with their number. */
	private static final int SESSIONS_PER_MS = 100;

	private static final int ENDED = -1;

	/** By member, user, session and subscription: the destination. */
	private final Map<NodeId, Map<String, Map<String, Map<String, String>>>> members = new ConcurrentHashMap<>();

	private final Map<NodeId, ByteBuffer> incomplete = new HashMap<>();

	private final AtomicReference<@Nullable Update> due = new AtomicReference<>();

	private final SimpUserRegistry local;

	private final Cluster cluster;

	private final DefaultTopic<Object> topic;

	private final int partBytes;

	private final Executor worker;

	private volatile Map<Key, Map<String, String>> published = Map.of();

	SessionExchange(SimpUserRegistry local, Cluster cluster, DefaultTopic<Object> topic, int maxPayloadBytes,
			Executor executor) {
		this.local = local;
		this.cluster = cluster;
		this.topic = topic;
		// Leaves room for the frame and the trace within the smallest limit.
		this.partBytes = maxPayloadBytes / 16;
		this.worker = new BoundedExecutor(executor, 1);
	}

	void start() {
		CompletableFuture<?> unused = this.topic.subscribe(this).ready().thenRun(() -> schedule(Update.REQUEST));
	}

	/** An unreachable member may have crashed, and a minority never removes it. */
	List<Map<String, Map<String, Map<String, String>>>> usersOfReachableMembers() {
		return this.cluster.state()
			.members()
			.stream()
			.filter(Member::reachable)
			.map((member) -> this.members.getOrDefault(member.id(), Map.of()))
			.toList();
	}

	void schedule(Update update) {
		if (this.due.getAndUpdate((old) -> (old != null && old.compareTo(update) > 0) ? old : update) == null) {
			this.topic.after(MIN_DELAY_MS + this.published.size() / SESSIONS_PER_MS, this.worker,
					() -> publish(Objects.requireNonNull(this.due.getAndSet(null))));
		}
	}

	private void publish(Update update) {
		Map<Key, Map<String, String>> before = (update == Update.CHANGES) ? this.published : Map.of();
		Map<Key, Map<String, String>> now = new HashMap<>();
		for (SimpUser user : this.local.getUsers()) {
			for (SimpSession session : user.getSessions()) {
				Map<String, String> destinations = new HashMap<>();
				session.getSubscriptions().forEach((one) -> destinations.put(one.getId(), one.getDestination()));
				now.put(new Key(user.getName(), session.getId()), Map.copyOf(destinations));
			}
		}
		this.published = now;
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		now.forEach((key, destinations) -> {
			if (!destinations.equals(before.get(key))) {
				write(out, key.user(), key.session(), destinations.size());
				destinations.forEach((id, destination) -> write(out, id, destination));
			}
		});
		before.keySet()
			.stream()
			.filter((key) -> !now.containsKey(key))
			.forEach((key) -> write(out, key.user(), key.session(), ENDED));
		if (out.size() > 0 || update != Update.CHANGES) {
			publish(update, out.toByteArray());
		}
	}

	private void publish(Update update, byte[] bytes) {
		NodeId self = this.cluster.self();
		try {
			for (int offset = 0; offset == 0 || offset < bytes.length; offset += this.partBytes) {
				ByteArrayOutputStream part = new ByteArrayOutputStream();
				write(part, self, update, bytes.length, offset);
				part.write(bytes, offset, Math.min(this.partBytes, bytes.length - offset));
				this.topic.publish(part.toByteArray());
			}
		}
		catch (UndeliveredException ex) {
			Loggers.MESSAGING.atLevel((ex.reason() == Reason.STOPPED) ? Level.DEBUG : Level.WARN)
				.log("SimpUserRegistry of other members lacks users of this member: {}. "
						+ "Remove that cause, and restart this member", ex.getMessage());
		}
	}

	@Override
	public void onMessage(Object message) {
		ByteBuffer part = ByteBuffer.wrap((byte[]) message);
		String sender = read(part);
		List<NodeId> ids = this.cluster.state().members().stream().map(Member::id).toList();
		this.members.keySet().retainAll(ids);
		this.incomplete.keySet().retainAll(ids);
		ids.stream().filter((id) -> id.toString().equals(sender)).forEach((id) -> onPart(id, part));
	}

	private void onPart(NodeId sender, ByteBuffer part) {
		Update update = Update.valueOf(read(part));
		int length = Integer.parseInt(read(part));
		if (Integer.parseInt(read(part)) == 0) {
			this.incomplete.put(sender, ByteBuffer.allocate(length));
		}
		ByteBuffer in = this.incomplete.get(sender);
		if (in == null || in.put(part).hasRemaining()) {
			return;
		}
		this.incomplete.remove(sender);
		Map<String, Map<String, Map<String, String>>> known = this.members.get(sender);
		Map<String, Map<String, Map<String, String>>> users = (known != null && update == Update.CHANGES) ? known
				: new ConcurrentHashMap<>();
		for (in.flip(); in.hasRemaining();) {
			readSession(in, users);
		}
		this.members.put(sender, users);
		if (update == Update.REQUEST) {
			schedule(Update.ALL);
		}
	}

	private static void readSession(ByteBuffer in, Map<String, Map<String, Map<String, String>>> users) {
		Key key = new Key(read(in), read(in));
		int count = Integer.parseInt(read(in));
		Map<String, String> destinations = new HashMap<>();
		for (int i = 0; i < count; i++) {
			destinations.put(read(in), read(in));
		}
		users.compute(key.user(), (user, known) -> {
			Map<String, Map<String, String>> sessions = (known != null) ? known : new ConcurrentHashMap<>(1);
			sessions.compute(key.session(), (id, old) -> (count != ENDED) ? Map.copyOf(destinations) : null);
			return sessions.isEmpty() ? null : sessions;
		});
	}

	@Override
	public void onGap(TopicGapEvent gap) {
		this.incomplete.remove(gap.publisher());
		// What a crashed member has lost is of no use, and worth no transfer.
		if (this.cluster.state().member(gap.publisher()).isPresent()) {
			schedule(Update.REQUEST);
		}
	}

	/** Writes each value as a text with its length, as a name may have any character. */
	private static void write(ByteArrayOutputStream out, Object... values) {
		for (Object value : values) {
			byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
			out.writeBytes(ByteBuffer.allocate(Integer.BYTES + text.length).putInt(text.length).put(text).array());
		}
	}

	private static String read(ByteBuffer in) {
		byte[] text = new byte[Objects.checkIndex(in.getInt(), in.remaining() + 1)];
		in.get(text);
		return new String(text, StandardCharsets.UTF_8);
	}

	/** Each kind includes the former one. A request also carries all sessions. */
	enum Update {

		CHANGES, ALL, REQUEST

	}

	private record Key(String user, String session) {
	}

}
