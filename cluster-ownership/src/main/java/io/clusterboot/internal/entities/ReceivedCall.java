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
 * @param target null if the call only activates the entity
 * @param onReply receives the reply, outside the lock of the host
 * @param later leaves that lock
 */
record ReceivedCall(NodeId sender, EntityCall content, Ticket ticket, Map<String, String> headers, EntityType type,
		@Nullable EntityMethod target, int bytes, long deadline, Consumer<Reply> onReply,
		Executor later) implements Call {

	/** Returns a call that only activates an entity. */
	static ReceivedCall wakeUp(NodeId sender, EntityType type, EntityKey entity, String cause, long deadline,
			Consumer<Reply> onReply, Executor later) {
		EntityCall call = new EntityCall(entity, "a wake-up for " + cause, new Arguments(List.of()), CallChain.NONE);
		return new ReceivedCall(sender, call, Ticket.NONE, Map.of(), type, null, call.bytes(Map.of()), deadline,
				onReply, later);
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
