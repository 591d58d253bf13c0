package io.clusterboot.internal.entities.protocol;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/** One entity at this host. It exists while the entity has an instance or calls. */
public final class Mailbox {

	final Shard shard;

	final String id;

	/** In the list of what the mailbox waits for; in none without work. */
	final MailboxList.Entry place = new MailboxList.Entry(this);

	/** In {@link HostedType#byLastCall}. */
	final MailboxList.Entry age = new MailboxList.Entry(this);

	@Nullable Object instance;

	volatile @Nullable Turn turn;

	/** How the instance ends after the present turn; null if it stays. */
	Turn.@Nullable Kind ending;

	boolean endsAfterCall;

	long calledAt;

	/** The size of the calls that wait or run. */
	long bytes;

	/** Null while it is empty, which keeps an idle entity small. */
	private @Nullable Deque<Call> queue;

	private int nestedCalls;

	Mailbox(Shard shard, String id) {
		this.shard = shard;
		this.id = id;
	}

	public String type() {
		return this.shard.type.name;
	}

	public HostedType hostedType() {
		return this.shard.type;
	}

	public String id() {
		return this.id;
	}

	public void onTimersDropped(int count) {
		this.shard.type.timersDropped += count;
	}

	int size() {
		return (this.queue != null) ? this.queue.size() : 0;
	}

	/** Whether no call and no submitted task waits or runs. Timers do not count. */
	boolean isIdle() {
		Turn turn = this.turn;
		return (turn == null || turn.kind() != Turn.Kind.CALL || !turn.call().isActivity())
				&& (this.queue == null || this.queue.stream().noneMatch(Call::isActivity));
	}

	void add(Call call) {
		if (this.queue == null) {
			this.queue = new ArrayDeque<>(2);
		}
		this.queue.add(call);
		count(call, 1);
	}

	void remove(Call call) {
		Deque<Call> queue = Objects.requireNonNull(this.queue);
		queue.remove(call);
		this.queue = queue.isEmpty() ? null : queue;
		count(call, -1);
	}

	private void count(Call call, int change) {
		this.shard.queued += change;
		this.nestedCalls += (call.depth() > 0) ? change : 0;
	}

	Collection<Call> calls() {
		return (this.queue != null) ? this.queue : List.of();
	}

	/** Whether the call with a ticket runs or waits. */
	boolean has(long ticket) {
		return (this.turn != null && this.turn.kind() == Turn.Kind.CALL && this.turn.call().ticket().number() == ticket)
				|| calls().stream().anyMatch((call) -> call.ticket().number() == ticket);
	}

	/** Returns the depth of the deepest call that waits. */
	int depth() {
		int depth = 0;
		if (this.nestedCalls > 0) {
			for (Call call : calls()) {
				depth = Math.max(depth, call.depth());
			}
		}
		return depth;
	}

	@Override
	public String toString() {
		return type() + " '" + this.id + "'";
	}

}
