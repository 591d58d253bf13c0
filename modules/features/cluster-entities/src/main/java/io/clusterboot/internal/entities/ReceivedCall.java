package io.clusterboot.internal.entities;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Call;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.messaging.Arguments;
import org.jspecify.annotations.Nullable;

/**
 * A call at its host.
 *
 * @param target null if no caller has caused it
 * @param onlyActivates whether the target only provides the context
 * @param onReply receives the reply, outside the lock of the host
 * @param later leaves that lock
 */
record ReceivedCall(NodeId sender, EntityCall content, Ticket ticket, Map<String, String> headers, EntityType type,
		@Nullable EntityMethod target, boolean onlyActivates, int bytes, long deadline, Consumer<Reply> onReply,
		Executor later) implements Call {

	/** Returns a call that only activates an entity for a deadline. */
	static ReceivedCall wakeUp(NodeId sender, EntityType type, EntityKey entity, long deadline, Consumer<Reply> onReply,
			Executor later) {
		EntityCall call = new EntityCall(entity, "a wake-up for a deadline", new Arguments(List.of()), CallChain.NONE);
		return new ReceivedCall(sender, call, Ticket.NONE, Map.of(), type, null, true, call.bytes(Map.of()), deadline,
				onReply, later);
	}

	/**
	 * Returns a call that only activates the entity again, in the context of this one.
	 */
	ReceivedCall toWakeUp(long deadline, Consumer<Reply> onReply) {
		EntityCall call = new EntityCall(this.content.entity(), "a wake-up for its timers", new Arguments(List.of()),
				CallChain.NONE, context());
		return new ReceivedCall(this.sender, call, Ticket.NONE, Map.of(), this.type, this.target, true,
				call.bytes(Map.of()), deadline, onReply, this.later);
	}

	EntityMethod method() {
		return Objects.requireNonNull(this.target);
	}

	@Override
	public Map<String, String> context() {
		return this.content.context();
	}

	@Override
	public int depth() {
		return this.content.chain().depth();
	}

	@Override
	public boolean isTimer() {
		return false;
	}

	@Override
	public void refuse(Reply reply) {
		this.later.execute(() -> this.onReply.accept(reply));
	}

	@Override
	public String toString() {
		CallChain chain = this.content.chain();
		return this.content.method()
				+ (chain.entities().isEmpty() ? "" : " in " + chain.describe(this.content.entity()));
	}

}
