package io.clusterboot.internal.entities.protocol;

import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Puts the wake-ups of listed ids into their {@link Mailboxes}, withdraws them, and
 * reports what becomes of them to {@link AlwaysOn} and to the {@link RunScheduler}.
 */
final class WakeUps {

	private final Mailboxes mailboxes;

	WakeUps(Mailboxes mailboxes) {
		this.mailboxes = mailboxes;
	}

	/** Adapts the listed ids of a shard to its state and to the list. */
	void update(Shard shard, long now) {
		AlwaysOn alwaysOn = shard.type.alwaysOn;
		if (alwaysOn == null) {
			return;
		}
		boolean on = shard.hasEntities() && shard.duty == Shard.Duty.ALL && alwaysOn.list != null;
		Set<String> ids = on ? alwaysOn.idsOf(shard) : Set.of();
		List<ListedId> added = ids.stream()
			.filter((id) -> !shard.listed.containsKey(id))
			.map((id) -> new ListedId(shard, id))
			.toList();
		added.forEach((listed) -> shard.listed.put(listed.id, listed));
		RunScheduler scheduler = shard.type.scheduler;
		if (scheduler != null) {
			scheduler.update(shard, on, added);
		}
		for (ListedId listed : List.copyOf(shard.listed.values())) {
			boolean stays = ids.contains(listed.id);
			Mailbox mailbox = shard.mailboxes.get(listed.id);
			boolean withdrawn = mailbox != null && (!stays || !shard.isServing())
					&& !this.mailboxes.take(mailbox, listed::equals).isEmpty();
			if (!stays) {
				shard.listed.remove(listed.id);
				alwaysOn.forget(listed);
				stopSchedules(listed);
			}
			else if (withdrawn || listed.state == ListedId.State.ASLEEP) {
				alwaysOn.sleep(listed);
			}
			if (mailbox != null && mailbox.instance != null && !stays) {
				this.mailboxes.end(mailbox, Turn.Kind.PASSIVATE, now);
			}
			else if (mailbox != null) {
				// a listed id is never idle
				mailbox.age.remove();
				this.mailboxes.schedule(mailbox, now);
			}
		}
	}

	/** Queues the wake-ups of a type that are due, and returns when further ones are. */
	long wakeDue(HostedType type, long now) {
		AlwaysOn alwaysOn = type.alwaysOn;
		if (alwaysOn == null) {
			return Long.MAX_VALUE;
		}
		for (ListedId next = alwaysOn.next(now); next != null; next = alwaysOn.next(now)) {
			wake(next, alwaysOn, now);
		}
		return alwaysOn.dueAt();
	}

	private void wake(ListedId listed, AlwaysOn alwaysOn, long now) {
		Mailbox mailbox = listed.shard.mailboxes.computeIfAbsent(listed.id, (id) -> new Mailbox(listed.shard, id));
		alwaysOn.onWaking(listed);
		mailbox.add(listed);
		this.mailboxes.schedule(mailbox, now);
	}

	/** Reports the end of a turn of a listed id, which its mailbox has handled. */
	void onEnded(Turn turn, ListedId listed, @Nullable Reply failure, long now) {
		AlwaysOn alwaysOn = Objects.requireNonNull(listed.shard.type.alwaysOn);
		switch (turn.kind()) {
			case ACTIVATE -> {
				if (failure != null) {
					// a failure in the context of a caller leaves the wake-up in the
					// mailbox
					if (listed.state == ListedId.State.WAKING && !turn.mailbox().calls().contains(listed)) {
						alwaysOn.onFailed(listed, listed, failure, now);
						alwaysOn.sleep(listed);
					}
				}
				else {
					if (listed.state == ListedId.State.ASLEEP && listed.shard.isServing()) {
						// a call has activated it, so there is no reason to wait
						wake(listed, alwaysOn, now);
					}
					alwaysOn.onActive(listed);
				}
			}
			case CALL -> {
				if (listed.equals(turn.call())) {
					alwaysOn.onAwake(listed, now);
					if (listed.shard.type.scheduler != null) {
						listed.shard.type.scheduler.onAwake(listed);
					}
				}
				if (failure != null && turn.call() instanceof Chore chore) {
					alwaysOn.onFailed(listed, chore, failure, now);
				}
				else if (turn.call() instanceof Chore chore) {
					alwaysOn.onSucceeded(listed, chore, now);
				}
				if (listed.shard.type.scheduler != null && listed.state == ListedId.State.AWAKE) {
					listed.shard.type.scheduler.resume(listed);
				}
			}
			case PASSIVATE, DISCARD -> {
				if (listed.state == ListedId.State.AWAKE) {
					if (turn.kind() == Turn.Kind.PASSIVATE) {
						alwaysOn.onPassivated(listed, now);
					}
					alwaysOn.sleep(listed);
					stopSchedules(listed);
				}
			}
		}
	}

	private static void stopSchedules(ListedId listed) {
		if (listed.shard.type.scheduler != null) {
			listed.shard.type.scheduler.onAsleep(listed);
		}
	}

}
