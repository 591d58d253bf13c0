package io.clusterboot.internal.entities.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.internal.entities.protocol.ShardState.Moving;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Queues the calls for the entities of a host, and decides which {@link Turn} runs next.
 * A turn starts only under a valid lease, and a call only before its deadline.
 * <p>
 * A mailbox with work is in one list: it runs a turn, it waits in a {@link Lane}, or it
 * is parked until its shard admits a call. Nested calls have wider lanes of their own, so
 * the calls that wait for them cannot use up their room. Each type has its own lanes, so
 * one that blocks delays no other.
 */
public final class Mailboxes {

	/** Idle instances end in portions, so that a hand-over does not wait behind them. */
	private static final int MAX_IDLE_ENDINGS = 512;

	/** After about this time, a passivation counts as blocked. */
	private static final long OVERDUE_MS = 1000;

	/** The least time between two ticks, and so how late a timeout may be noticed. */
	private static final long TICK_MS = 25;

	private final MailboxLimits limits;

	private final Runnable placementDue;

	private final List<HostedType> types = new ArrayList<>();

	private final WakeUps wakeUps = new WakeUps(this);

	private final Map<RunRule.Limit, RunLane> runLanes = new HashMap<>();

	private final MailboxList running = new MailboxList();

	private final MailboxList parked = new MailboxList();

	/** Recent tickets, each at its {@link #slot}. To forget one only costs a redirect. */
	private final long[] admitted = new long[16_384];

	/** Includes those that are being activated. */
	private int instances;

	private int endingInstances;

	/**
	 * Those of them that may be blocked. No activation relies on their end.
	 */
	private int overdueEndings;

	private long overdueAt = Long.MIN_VALUE;

	private long bytes;

	private long dueAt = Long.MAX_VALUE;

	/** The index of the type that may start a turn first. The types take turns. */
	private int firstType;

	private boolean allowsRuns;

	/**
	 * Creates the mailboxes of a host.
	 * @param placementDue is notified when {@link Placement#tick} has something to do
	 */
	public Mailboxes(MailboxLimits limits, Runnable placementDue) {
		this.limits = limits;
		this.placementDue = placementDue;
	}

	/**
	 * Adds a type.
	 * @param alwaysOn whether it gets {@linkplain #onList a list of ids}
	 */
	public HostedType addType(String name, long idleTimeoutMs, boolean alwaysOn) {
		return add(new HostedType(name, idleTimeoutMs, alwaysOn, null, this.limits));
	}

	/** Adds a type whose listed ids have schedules. */
	public HostedType addType(String name, long idleTimeoutMs, List<RunRule> rules, RunScheduler.Output clock) {
		RunLane unlimited = new RunLane(Integer.MAX_VALUE, this.limits.calls());
		Function<RunRule, RunLane> lanes = (rule) -> (rule.limit() == null) ? unlimited : this.runLanes
			.computeIfAbsent(rule.limit(), (limit) -> new RunLane(limit.runs(), this.limits.calls()));
		return add(new HostedType(name, idleTimeoutMs, true, new RunScheduler(this, rules, lanes, clock), this.limits));
	}

	private HostedType add(HostedType type) {
		this.types.add(type);
		return type;
	}

	public List<HostedType> types() {
		return Collections.unmodifiableList(this.types);
	}

	/** Queues or refuses a call. */
	public void onCall(HostedType type, String id, Call call, long now) {
		Shard shard = type.shards.get(Shards.of(id));
		if (!type.called) {
			type.called = true;
			this.placementDue.run();
		}
		if (shard.redirect != null) {
			call.refuse(shard.redirect);
			if (shard.onRedirected(now)) {
				this.placementDue.run();
			}
			return;
		}
		Mailbox mailbox = shard.mailboxes.computeIfAbsent(id, (absent) -> new Mailbox(shard, id));
		if (!admitInOrder(mailbox, call.ticket())) {
			call.refuse(new Reply.Redirect(null));
		}
		else if (mailbox.size() >= this.limits.queuedCalls()) {
			call.refuse(overflow(mailbox));
		}
		else if (type.bytes > 0 && mailbox.bytes + call.bytes() > this.limits.freeBytes(type.bytes, this.bytes)) {
			// one entity gets no more than remains free, which leaves room for the others
			call.refuse(
					reject(mailbox, Reason.QUEUE_FULL, "calls of " + this.bytes + " bytes already wait at its host, "
							+ mailbox.bytes + " of them for this entity (clusterboot.entities.queue-size)"));
		}
		else {
			mailbox.add(call);
			countBytes(mailbox, call.bytes());
			tickBy(call.deadline(), now);
			if (shard.isFree()) {
				this.placementDue.run();
			}
		}
		schedule(mailbox, now);
	}

	/** The earlier calls of the sender must wait here, have started, or have failed. */
	private boolean admitInOrder(Mailbox mailbox, Ticket ticket) {
		long previous = ticket.previous();
		if (previous != 0 && this.admitted[slot(previous)] != previous && !mailbox.has(previous)) {
			return false;
		}
		this.admitted[slot(ticket.number())] = ticket.number();
		return true;
	}

	private int slot(long ticket) {
		return Math.floorMod(ticket, this.admitted.length);
	}

	/** Queues a timer that is due, or refuses it if its instance ends. */
	public void onTimer(Mailbox mailbox, Object instance, Call timer, long now) {
		if (instance.equals(mailbox.instance) && mailbox.ending == null) {
			mailbox.add(timer);
			schedule(mailbox, now);
		}
		else {
			timer.refuse(ended(mailbox));
		}
	}

	/** Like {@link #onTimer}, but within the limit of the mailbox. */
	public void onTask(Mailbox mailbox, Object instance, Call task, long now) {
		if (mailbox.size() >= this.limits.queuedCalls()) {
			task.refuse(overflow(mailbox));
		}
		else {
			onTimer(mailbox, instance, task, now);
		}
	}

	private static Reply overflow(Mailbox mailbox) {
		return reject(mailbox, Reason.QUEUE_FULL,
				mailbox.size() + " calls already wait for it (clusterboot.entities.mailbox-size)");
	}

	private static Reply ended(Mailbox mailbox) {
		return new Reply.Undelivered(Reason.STOPPED, mailbox + " was not called: its instance has ended", false);
	}

	/** Sets the ids of a type that are always on. */
	public void onList(HostedType type, IdList ids, long now) {
		Objects.requireNonNull(type.alwaysOn).list = ids;
		type.shards.forEach((shard) -> this.wakeUps.update(shard, now));
		this.placementDue.run();
	}

	/** Sets whether scheduled runs may begin, which at first they may not. */
	public void allowRuns(boolean allowed, long now) {
		if (allowed != this.allowsRuns) {
			this.allowsRuns = allowed;
			this.types.stream()
				.filter((type) -> type.scheduler != null)
				.forEach((type) -> type.shards.forEach((shard) -> this.wakeUps.update(shard, now)));
		}
		this.placementDue.run();
	}

	void onPlacementDue() {
		this.placementDue.run();
	}

	boolean allowsRuns() {
		return this.allowsRuns;
	}

	boolean allowsRuns(HostedType type) {
		return this.allowsRuns && !type.yieldsRuns;
	}

	/** See {@link HostedType#yieldsRuns}. */
	void yieldRuns(HostedType type, boolean yields, long now) {
		if (yields != type.yieldsRuns) {
			type.yieldsRuns = yields;
			type.shards.forEach((shard) -> this.wakeUps.update(shard, now));
		}
	}

	/** Whether no scheduled run takes place, and none may begin. */
	public boolean haveRunsEnded() {
		return !this.allowsRuns
				&& this.types.stream().flatMap((type) -> type.shards.stream()).allMatch((shard) -> shard.runs == 0);
	}

	/** See {@link RunScheduler.Output#setAlarm}. */
	public void onAlarm(ScheduledRun run) {
		Objects.requireNonNull(run.listed.shard.type.scheduler).onAlarm(run);
	}

	/** Passivates an instance after the call that it runs or is activated for. */
	public void passivate(Mailbox mailbox, Object instance, long now) {
		if (!instance.equals(mailbox.instance)) {
			return;
		}
		if (mailbox.turn != null) {
			mailbox.endsAfterCall = true;
		}
		else {
			end(mailbox, Turn.Kind.PASSIVATE, now);
		}
	}

	/** Puts a mailbox into the list of what it waits for. */
	void schedule(Mailbox mailbox, long now) {
		MailboxList list = listFor(mailbox, now);
		if (this.parked.equals(list) && mailbox.shard.admits(mailbox.depth())) {
			// only the time ends the pause after a failed activation
			tickBy(now, now);
		}
		else if (mailbox.age.isIn(mailbox.shard.type.byLastCall) && mailbox.isIdle()) {
			tickBy(idleUntil(mailbox), now);
		}
		if (list == null) {
			mailbox.place.remove();
			if (mailbox.instance == null) {
				mailbox.shard.mailboxes.remove(mailbox.id);
			}
		}
		else if (!mailbox.place.isIn(list)) {
			mailbox.place.moveToEndOf(list);
		}
	}

	private @Nullable MailboxList listFor(Mailbox mailbox, long now) {
		if (mailbox.turn != null) {
			return this.running;
		}
		Shard shard = mailbox.shard;
		int depth = mailbox.depth();
		if (mailbox.size() > 0 && shard.admits(depth)) {
			return (mailbox.instance == null && shard.type.backoff.delays(mailbox.id, now)) ? this.parked
					: lane(mailbox, depth).waiting;
		}
		if (mailbox.instance != null && (mailbox.ending != null || shard.isMoving(Moving.Step.PASSIVATING))) {
			return (shard.hasLapsed() && mailbox.ending != Turn.Kind.DISCARD) ? this.parked
					: shard.type.endings.waiting;
		}
		return (mailbox.size() > 0) ? this.parked : null;
	}

	private static Lane lane(Mailbox mailbox, int depth) {
		HostedType type = mailbox.shard.type;
		if (mailbox.instance == null) {
			return (depth > 0) ? type.nestedStarts : type.starts;
		}
		return (depth > 0) ? type.nestedCalls : type.calls;
	}

	/** Whether {@link #next} is likely to return a turn. */
	public boolean hasNext(long now) {
		return nextMailbox(now) != null;
	}

	/**
	 * Starts a turn, whose end the caller reports.
	 * @param newInstance creates what stands for the instance of an activation
	 * @return null if no turn can start
	 */
	public @Nullable Turn next(long now, Function<Turn, Object> newInstance) {
		for (Mailbox mailbox = nextMailbox(now); mailbox != null; mailbox = nextMailbox(now)) {
			Turn turn = tryStart(mailbox, newInstance, now);
			if (turn != null) {
				this.firstType = this.types.indexOf(mailbox.shard.type) + 1;
				return turn;
			}
		}
		return null;
	}

	private @Nullable Mailbox nextMailbox(long now) {
		for (HostedType type : this.types) {
			tickBy(this.wakeUps.wakeDue(type, now), now);
			if (type.scheduler != null && allowsRuns(type)) {
				type.scheduler.admit(now);
			}
		}
		makeRoom(now);
		for (int i = 0; i < this.types.size(); i++) {
			HostedType type = this.types.get((this.firstType + i) % this.types.size());
			Lane lane = type.endings.or(type.nestedCalls);
			lane = (isFull(type) ? lane : lane.or(type.nestedStarts).or(type.starts)).or(type.calls);
			if (lane.startable() > 0) {
				return lane.waiting.first();
			}
		}
		return null;
	}

	/** Each type may always have 1%, because the instances of another may never end. */
	private boolean isFull(HostedType type) {
		return this.instances >= this.limits.instances() && 100L * type.instances >= this.limits.instances();
	}

	/**
	 * Passivates one of the longest idle instances for each activation that could start.
	 */
	private void makeRoom(long now) {
		int needed = 0;
		for (HostedType type : this.types) {
			needed += isFull(type) ? type.starts.startable() + type.nestedStarts.startable() : 0;
		}
		while (this.endingInstances - this.overdueEndings < needed) {
			Mailbox oldest = null;
			for (HostedType type : this.types) {
				boolean yields = isFull(type) && type.endings.waiting.size() < type.endings.room();
				Mailbox idle = yields ? type.byLastCall.first(Mailbox::isIdle) : null;
				oldest = (idle != null && (oldest == null || idle.calledAt < oldest.calledAt)) ? idle : oldest;
			}
			if (oldest == null) {
				return;
			}
			end(oldest, Turn.Kind.PASSIVATE, now);
		}
	}

	private @Nullable Turn tryStart(Mailbox mailbox, Function<Turn, Object> newInstance, long now) {
		Lane endings = mailbox.shard.type.endings;
		Call call = mailbox.place.isIn(endings.waiting) ? null : nextCall(mailbox);
		int depth = (call != null) ? call.depth() : 0;
		if (call != null && depth > 0 && call.ticket().previous() != 0) {
			// it must not overtake a less deep call of its sender, so it lends its depth
			call = mailbox.calls().stream().filter((nested) -> nested.depth() > 0).findFirst().orElseThrow();
		}
		if ((call != null) ? now >= call.deadline() : !mailbox.place.isIn(endings.waiting)) {
			// the time of the call has ended, or a hand-over no longer admits it
			expireCalls(mailbox, now);
			schedule(mailbox, now);
			return null;
		}
		if (mailbox.ending != Turn.Kind.DISCARD && !mailbox.shard.checkLease()) {
			this.placementDue.run();
			schedule(mailbox, now);
			return null;
		}
		if (call == null) {
			end(mailbox, Turn.Kind.PASSIVATE, now);
		}
		Turn.Kind kind = (mailbox.instance == null) ? Turn.Kind.ACTIVATE
				: Objects.requireNonNullElse(mailbox.ending, Turn.Kind.CALL);
		Turn turn = new Turn(kind, mailbox, call, depth, (call != null) ? lane(mailbox, depth) : endings, now);
		if (kind == Turn.Kind.CALL) {
			mailbox.remove(turn.call());
		}
		else if (kind == Turn.Kind.ACTIVATE) {
			mailbox.instance = newInstance.apply(turn);
			countInstance(mailbox.shard, 1);
		}
		mailbox.turn = turn;
		mailbox.shard.countTurn(turn.depth(), 1);
		turn.lane.running++;
		schedule(mailbox, now);
		return turn;
	}

	/** A nested call overtakes only calls that cannot start. */
	private @Nullable Call nextCall(Mailbox mailbox) {
		for (Call call : mailbox.calls()) {
			if (mailbox.shard.admits(call.depth()) && lane(mailbox, call.depth()).room() > 0) {
				return call;
			}
		}
		return null;
	}

	/** A call has returned a stage. It still occupies its entity, but needs no thread. */
	public void onPending(Turn turn) {
		turn.pending = true;
		turn.lane.running--;
		Shard shard = turn.mailbox().shard;
		shard.pendingTurns++;
		shard.stages++;
	}

	public List<Turn> runningTurns() {
		List<Mailbox> busy = new ArrayList<>();
		this.running.copyTo(busy);
		return busy.stream().map((mailbox) -> Objects.requireNonNull(mailbox.turn)).toList();
	}

	/**
	 * Ends a turn.
	 * @param flaw why the instance must be discarded; null if it is sound
	 */
	public void onEnded(Turn turn, @Nullable Reply flaw, long now) {
		// a single run needs the pause of a failure, as each new instance repeats it
		boolean hasSucceeded = Reply.Failure.ROLLBACK.equals(flaw) && turn.call() instanceof ScheduledRun ended
				&& ended.rule().repeats();
		Reply failure = hasSucceeded ? null : flaw;
		Mailbox mailbox = turn.mailbox();
		Shard shard = mailbox.shard;
		switch (turn.kind()) {
			case ACTIVATE -> onActivationEnded(turn, failure, now);
			case CALL -> {
				countBytes(mailbox, -turn.call().bytes());
				if (flaw != null) {
					end(mailbox, Turn.Kind.DISCARD, now);
				}
				else if (mailbox.endsAfterCall) {
					end(mailbox, Turn.Kind.PASSIVATE, now);
				}
				else if (turn.call().isActivity()) {
					touch(mailbox, now);
				}
				if (turn.call() instanceof ScheduledRun run) {
					onRunEnded(run, now - turn.startedAt, failure);
				}
			}
			case PASSIVATE -> {
				shard.type.passivations++;
				removeInstance(mailbox);
			}
			case DISCARD -> {
				shard.type.discards++;
				removeInstance(mailbox);
			}
		}
		ListedId listed = shard.listed.isEmpty() ? null : shard.listed.get(mailbox.id);
		if (listed != null) {
			this.wakeUps.onEnded(turn, listed, failure, now);
		}
		mailbox.turn = null;
		shard.countTurn(turn.depth(), -1);
		if (turn.pending) {
			shard.pendingTurns--;
		}
		else {
			turn.lane.running--;
		}
		schedule(mailbox, now);
		if (shard.hasDrained()) {
			this.placementDue.run();
		}
	}

	private void onRunEnded(ScheduledRun run, long millis, @Nullable Reply failure) {
		Objects.requireNonNull(run.listed.shard.type.scheduler)
			.onEnded(run, Duration.ofMillis(millis), (failure != null) ? EntityStatistics.causeOf(failure) : null);
		if (!allowsRuns(run.listed.shard.type)) {
			this.placementDue.run();
		}
	}

	private void onActivationEnded(Turn turn, @Nullable Reply failure, long now) {
		Mailbox mailbox = turn.mailbox();
		HostedType type = mailbox.shard.type;
		if (failure == null) {
			type.activations++;
			type.backoff.onActivated(mailbox.id);
			touch(mailbox, now);
			return;
		}
		end(mailbox, Turn.Kind.DISCARD, now);
		// after an interrupt, the calls get their chance at the next holder
		if (!turn.isAborted()) {
			type.backoff.onFailed(mailbox.id, now);
			// the failure may be the denial of one user, so other callers try again
			take(mailbox, (call) -> call.context().equals(turn.call().context()))
				.forEach((call) -> call.refuse(failure));
		}
	}

	private static void touch(Mailbox mailbox, long now) {
		if (mailbox.ending == null && !mailbox.shard.listed.containsKey(mailbox.id)) {
			mailbox.calledAt = now;
			mailbox.age.moveToEndOf(mailbox.shard.type.byLastCall);
		}
	}

	/** Makes the next turn of an instance its last one. */
	void end(Mailbox mailbox, Turn.Kind kind, long now) {
		if (mailbox.ending == null) {
			this.endingInstances++;
			mailbox.shard.type.endingInstances++;
			mailbox.age.remove();
			tickBy(now, now);
			take(mailbox, Call::isTimer).forEach((timer) -> timer.refuse(ended(mailbox)));
		}
		if (mailbox.ending != Turn.Kind.DISCARD) {
			mailbox.ending = kind;
		}
		schedule(mailbox, now);
	}

	/** Passivates the present instances of a shard, which count as unsaved until then. */
	void save(Shard shard, long now) {
		onShardChanged(shard, now);
		for (Mailbox mailbox : List.copyOf(shard.mailboxes.values())) {
			if (mailbox.instance != null) {
				shard.unsaved.add(mailbox);
				end(mailbox, Turn.Kind.PASSIVATE, now);
			}
		}
	}

	private void removeInstance(Mailbox mailbox) {
		mailbox.instance = null;
		mailbox.ending = null;
		mailbox.endsAfterCall = false;
		mailbox.shard.unsaved.remove(mailbox);
		this.endingInstances--;
		mailbox.shard.type.endingInstances--;
		this.overdueEndings = Math.min(this.overdueEndings, this.endingInstances);
		countInstance(mailbox.shard, -1);
	}

	/** Adapts the mailboxes of a shard to its new state or redirect. */
	void onShardChanged(Shard shard, long now) {
		this.wakeUps.update(shard, now);
		Reply redirect = shard.redirect;
		if (redirect != null && shard.queued > 0) {
			// these calls will be sent again, so no later one may rely on their admission
			Arrays.fill(this.admitted, 0);
		}
		for (Mailbox mailbox : List.copyOf(shard.mailboxes.values())) {
			if (shard.isAborting() && mailbox.instance != null) {
				end(mailbox, Turn.Kind.DISCARD, now);
				Turn turn = mailbox.turn;
				if (turn != null && turn.kind() != Turn.Kind.DISCARD && !turn.isAborted()) {
					turn.abort();
				}
			}
			if (redirect != null) {
				take(mailbox, (call) -> true).forEach((call) -> call.refuse(redirect));
			}
			schedule(mailbox, now);
		}
	}

	/** Returns when to call {@link #tick}; {@link Long#MAX_VALUE} if nothing waits. */
	public long dueAt() {
		return this.dueAt;
	}

	private void tickBy(long time, long now) {
		this.dueAt = Math.min(this.dueAt, Math.max(time, now + TICK_MS));
	}

	private static long idleUntil(Mailbox mailbox) {
		long until = mailbox.calledAt + mailbox.shard.type.idleTimeoutMs;
		return (until < mailbox.calledAt) ? Long.MAX_VALUE : until;
	}

	/** Ends overdue calls and idle instances, and retries what is parked. */
	public void tick(long now) {
		this.dueAt = Long.MAX_VALUE;
		if (now >= this.overdueAt) {
			this.overdueAt = now + OVERDUE_MS;
			this.overdueEndings = this.endingInstances;
		}
		List<Mailbox> busy = new ArrayList<>();
		this.parked.copyTo(busy);
		this.running.copyTo(busy);
		this.types.stream()
			.flatMap((type) -> Stream.of(type.endings, type.calls, type.nestedCalls, type.starts, type.nestedStarts))
			.forEach((lane) -> lane.waiting.copyTo(busy));
		for (Mailbox mailbox : busy) {
			expireCalls(mailbox, now);
			schedule(mailbox, now);
			mailbox.calls().forEach((call) -> tickBy(call.deadline(), now));
		}
		if (this.endingInstances > 0) {
			tickBy(now, now);
		}
		for (HostedType type : this.types) {
			while (type.endingInstances < MAX_IDLE_ENDINGS) {
				Mailbox idle = type.byLastCall.first(Mailbox::isIdle);
				if (idle == null || now < idleUntil(idle)) {
					tickBy((idle != null) ? idleUntil(idle) : Long.MAX_VALUE, now);
					break;
				}
				end(idle, Turn.Kind.PASSIVATE, now);
			}
		}
	}

	private void expireCalls(Mailbox mailbox, long now) {
		take(mailbox, (call) -> now >= call.deadline()).forEach((call) -> call.refuse(expiry(mailbox)));
	}

	private Reply expiry(Mailbox mailbox) {
		Shard shard = mailbox.shard;
		if (!shard.isOwned() || !shard.lock().isHeld()) {
			return reject(mailbox, Reason.NO_ROUTEE, "its host got no lease for shard " + shard.number
					+ " in time. The cluster has no leader that grants locks, or the former holder may still work");
		}
		String cause = "its host was busy with other entities (clusterboot.entities.concurrency, activation-concurrency and max-instances)";
		if (mailbox.turn != null) {
			cause = "it was busy with " + mailbox.turn;
		}
		else if (mailbox.place.isIn(this.parked)) {
			cause = shard.isServing() ? "its last activation had failed"
					: "its shard was moving, and waited for another entity";
		}
		return reject(mailbox, Reason.TIMEOUT, "the time ended while " + cause);
	}

	private static Reply reject(Mailbox mailbox, Reason reason, String cause) {
		mailbox.shard.type.rejections++;
		return new Reply.Undelivered(reason, mailbox + " was not called: " + cause, false);
	}

	List<Call> take(Mailbox mailbox, Predicate<Call> condition) {
		List<Call> taken = new ArrayList<>();
		for (Call call : mailbox.calls()) {
			if (condition.test(call)) {
				taken.add(call);
			}
		}
		for (Call call : taken) {
			mailbox.remove(call);
			countBytes(mailbox, -call.bytes());
		}
		return taken;
	}

	private void countBytes(Mailbox mailbox, int change) {
		mailbox.bytes += change;
		mailbox.shard.type.bytes += change;
		this.bytes += change;
	}

	private void countInstance(Shard shard, int change) {
		shard.instances += change;
		shard.type.instances += change;
		this.instances += change;
	}

}
