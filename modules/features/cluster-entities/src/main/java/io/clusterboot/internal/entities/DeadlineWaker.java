package io.clusterboot.internal.entities;

import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Polls the stored deadlines of one type, and activates their entities with an empty
 * call. The database is the only record, so the next poll makes up for any failure.
 */
final class DeadlineWaker extends Poller {

	private static final long INTERVAL_MS = 5000;

	/** Keeps a backlog of deadlines from crowding out the calls of users. */
	private static final int MAX_WAKING = 64;

	private final Notices notices;

	private final Semaphore room = new Semaphore(MAX_WAKING);

	private final Set<String> waking = ConcurrentHashMap.newKeySet();

	/** The ids that were named, and had no timer. */
	private final Set<String> withoutTimer = ConcurrentHashMap.newKeySet();

	private final EntityType type;

	private final Target host;

	DeadlineWaker(EntityType type, Target host, Notices notices) {
		// an entity that was woken must not become idle before the next poll
		super(Math.min(INTERVAL_MS, Math.max(100, TimeUnit.MILLISECONDS.convert(type.idleTimeout()) / 2)));
		this.notices = notices;
		this.type = type;
		this.host = host;
	}

	@Override
	void poll() {
		Set<String> ids = query(() -> Objects.requireNonNull(this.type.deadlines())
			.dueBy(Instant.now().plusMillis(2 * this.intervalMs)));
		this.problem = null;
		this.withoutTimer.retainAll(ids);
		ids.forEach(this::wake);
	}

	private void wake(@Nullable String id) {
		EntityKey entity;
		try {
			entity = new EntityKey(this.type.name(), Objects.requireNonNullElse(id, ""));
		}
		catch (IllegalArgumentException ex) {
			onFailure(ex.getMessage(), null);
			return;
		}
		if (this.host.isResponsibleFor(entity.id()) && this.waking.add(entity.id())) {
			this.room.acquireUninterruptibly();
			this.host.wake(entity, (instance) -> {
				this.waking.remove(entity.id());
				this.room.release();
				if (instance != null) {
					onWoken(entity, instance);
				}
			});
		}
	}

	/** Without a near timer, an instance is replaced by one that reads the deadline. */
	private void onWoken(EntityKey entity, EntityInstance instance) {
		if (instance.hasTimerWithin(3 * this.intervalMs)) {
			this.withoutTimer.remove(entity.id());
			return;
		}
		instance.passivateAfterCall();
		if (!this.withoutTimer.add(entity.id())) {
			this.notices.log(Level.WARN, "entities.deadline-without-timer", this.type.name(), "Deadline has no timer: "
					+ entity
					+ " is named as due, but its activation sets none for that time. Call EntityContext.schedule in activate, also for a time that has passed",
					null);
		}
	}

	@Override
	void onFailure(@Nullable String cause, @Nullable Throwable exception) {
		String message = Printable.of("Deadlines of " + this.type.name() + " cannot be read: " + Printable.clause(cause)
				+ ". They may fire late");
		this.notices.log(Level.WARN, "entities.deadlines-unread", this.type.name(),
				message + ". Correct the EntityDeadlines bean, and give its query an index and a timeout",
				(this.problem == null) ? exception : null);
		this.problem = new Problem(EntityProblem.UNREAD_DEADLINES, message);
	}

	/** The type at its host. */
	interface Target {

		boolean isResponsibleFor(String id);

		/**
		 * Calls an entity without effect.
		 * @param then receives its instance during that call; null if the call has failed
		 */
		void wake(EntityKey entity, Consumer<@Nullable EntityInstance> then);

	}

}
