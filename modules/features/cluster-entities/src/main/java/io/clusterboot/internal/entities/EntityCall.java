package io.clusterboot.internal.entities;

import java.util.Map;

import io.clusterboot.internal.messaging.Arguments;

/**
 * A call of an entity.
 *
 * @param entity the entity
 * @param method the name of the method on the wire, which also names its observations
 * @param arguments the encoded arguments
 * @param chain the entities that wait for the call
 * @param context the encoded context of the caller
 */
public record EntityCall(EntityKey entity, String method, Arguments arguments, CallChain chain,
		Map<String, String> context) {

	/** The objects that a call needs while it waits, with a mailbox of its own. */
	private static final int OVERHEAD_BYTES = 768;

	/** The objects around an argument, a header or an entry of the chain. */
	private static final int PART_BYTES = 128;

	public EntityCall(EntityKey entity, String method, Arguments arguments, CallChain chain) {
		this(entity, method, arguments, chain, Map.of());
	}

	/** Returns about how much memory the call needs while it waits. */
	int bytes(Map<String, String> headers) {
		int bytes = OVERHEAD_BYTES + this.entity.id().length();
		for (byte[] argument : this.arguments.values()) {
			bytes += PART_BYTES + ((argument != null) ? argument.length : 0);
		}
		for (EntityKey caller : this.chain.entities()) {
			bytes += PART_BYTES + caller.id().length();
		}
		for (String header : headers.values()) {
			bytes += PART_BYTES + header.length();
		}
		for (Map.Entry<String, String> entry : this.context.entrySet()) {
			bytes += PART_BYTES + entry.getKey().length() + entry.getValue().length();
		}
		return bytes;
	}

}
