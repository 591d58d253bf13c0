package io.clusterboot.internal.spring.cache;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.clusterboot.internal.topics.TopicFormat;

/**
 * The message that evicts a key on the other members, or clears their cache.
 *
 * @param cache the name of the cache
 * @param key the result of {@link KeyCodec}; empty for all keys
 */
record Invalidation(String cache, String key) {

	static final TopicFormat<Invalidation> FORMAT = new Format();

	static Invalidation ofAllKeys(String cache) {
		return new Invalidation(cache, "");
	}

	boolean isOfAllKeys() {
		return this.key.isEmpty();
	}

	/**
	 * The length of the name in bytes, the name, and the key. A type that a later version
	 * adds is a gap, because to skip it would leave a stale value.
	 */
	private static final class Format implements TopicFormat<Invalidation> {

		private static final String TYPE = "invalidation";

		@Override
		public String typeOf(Invalidation invalidation) {
			return TYPE;
		}

		@Override
		public byte[] encode(Invalidation invalidation) {
			byte[] cache = invalidation.cache().getBytes(StandardCharsets.UTF_8);
			byte[] key = invalidation.key().getBytes(StandardCharsets.UTF_8);
			return ByteBuffer.allocate(Integer.BYTES + cache.length + key.length)
				.putInt(cache.length)
				.put(cache)
				.put(key)
				.array();
		}

		@Override
		public Invalidation decode(String type, byte[] payload) {
			if (!TYPE.equals(type)) {
				throw new IllegalArgumentException("The message is not an invalidation");
			}
			int length = ByteBuffer.wrap(payload).getInt();
			String cache = new String(payload, Integer.BYTES, length, StandardCharsets.UTF_8);
			int start = Integer.BYTES + length;
			return new Invalidation(cache, new String(payload, start, payload.length - start, StandardCharsets.UTF_8));
		}

	}

}
