package io.clusterboot.internal.spring.messaging;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.Arguments;
import org.jspecify.annotations.Nullable;

/**
 * Some consecutive elements of a {@link reactor.core.publisher.Flux Flux} on their way
 * from a service to its client.
 *
 * @param source where to request the next page; null if this is the last one
 * @param elements the encoded elements; may be empty
 */
record FluxPage(@Nullable Source source, List<byte[]> elements) {

	/** What an element needs beyond its content, in the heap or in a page. */
	private static final int OVERHEAD_BYTES = 24;

	/** Returns the bytes that an element counts for. */
	static int sizeOf(byte[] element) {
		return element.length + OVERHEAD_BYTES;
	}

	/** Encodes the page as a message. */
	Arguments encode() {
		List<byte @Nullable []> values = new ArrayList<>();
		values.add((this.source != null) ? this.source.toString().getBytes(StandardCharsets.UTF_8) : null);
		values.addAll(this.elements);
		return new Arguments(values);
	}

	/**
	 * Decodes a page.
	 * @throws IllegalArgumentException if the message is not a page
	 */
	static FluxPage decode(Arguments message) {
		List<byte[]> elements = new ArrayList<>(message.values().subList(1, message.values().size()));
		byte[] source = message.values().get(0);
		return new FluxPage((source != null) ? Source.parse(new String(source, StandardCharsets.UTF_8)) : null,
				elements);
	}

	/**
	 * An open flux of a member.
	 *
	 * @param member the member
	 * @param number the number of the flux on this member
	 */
	record Source(NodeId member, long number) {

		private static Source parse(String text) {
			String[] parts = text.split("#");
			return new Source(new NodeId(NodeAddress.parse(parts[0]), Long.parseLong(parts[1])),
					Long.parseLong(parts[2]));
		}

		@Override
		public String toString() {
			return this.member.address() + "#" + this.member.incarnation() + "#" + this.number;
		}

	}

}
