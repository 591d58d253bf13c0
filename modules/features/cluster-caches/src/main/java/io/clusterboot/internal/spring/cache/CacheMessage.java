package io.clusterboot.internal.spring.cache;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.clusterboot.internal.topics.TopicFormat;

/**
 * What a member tells the others about a cache.
 */
sealed interface CacheMessage {

	TopicFormat<CacheMessage> FORMAT = new Format();

	/** The key that stands for all keys. Any other is the result of {@link KeyCodec}. */
	String ALL_KEYS = "";

	String cache();

	/**
	 * Evicts a key.
	 *
	 * @param cache the name of the cache
	 * @param key the key
	 */
	record Invalidation(String cache, String key) implements CacheMessage {

		static Invalidation ofAllKeys(String cache) {
			return new Invalidation(cache, ALL_KEYS);
		}

	}

	/**
	 * Evicts a key within the bound, unless it has the same value as on the sender.
	 *
	 * @param cache the name of the cache
	 * @param key the key, or its fingerprint for a {@link KeySearch}
	 * @param hash that of the value
	 */
	record Comparison(String cache, String key, String hash) implements CacheMessage {
	}

	/**
	 * Says how the sender builds its keys.
	 *
	 * @param cache the name of the cache
	 * @param formats a message of {@link ForeignKeys}. A member of 0.1.0-M6 also sends
	 * other texts, which no member reads
	 */
	record KeyFormats(String cache, String formats) implements CacheMessage {
	}

	/**
	 * The length of the name in bytes, the name, and the key or the formats. A type that
	 * a later version adds is a gap, because to skip it would leave a stale value. So the
	 * other messages add a null character, a letter and any hash to the name, and a
	 * member that does not know them sees a cache that it does not list.
	 */
	final class Format implements TopicFormat<CacheMessage> {

		private static final String TYPE = "invalidation";

		private static final String COMPARISON = "\0c";

		private static final String KEY_FORMATS = "\0k";

		@Override
		public String typeOf(CacheMessage message) {
			return TYPE;
		}

		@Override
		public byte[] encode(CacheMessage message) {
			if (message instanceof Comparison comparison) {
				return encode(message.cache() + COMPARISON + comparison.hash(), comparison.key());
			}
			return (message instanceof KeyFormats keys) ? encode(message.cache() + KEY_FORMATS, keys.formats())
					: encode(message.cache(), ((Invalidation) message).key());
		}

		private static byte[] encode(String name, String text) {
			byte[] first = name.getBytes(StandardCharsets.UTF_8);
			byte[] second = text.getBytes(StandardCharsets.UTF_8);
			return ByteBuffer.allocate(Integer.BYTES + first.length + second.length)
				.putInt(first.length)
				.put(first)
				.put(second)
				.array();
		}

		@Override
		public CacheMessage decode(String type, byte[] payload) {
			int length = ByteBuffer.wrap(payload).getInt();
			String name = new String(payload, Integer.BYTES, length, StandardCharsets.UTF_8);
			int start = Integer.BYTES + length;
			String text = new String(payload, start, payload.length - start, StandardCharsets.UTF_8);
			int end = name.indexOf('\0');
			if (!TYPE.equals(type)
					|| !(end < 0 || name.startsWith(COMPARISON, end) || name.startsWith(KEY_FORMATS, end))) {
				throw new IllegalArgumentException("The message is not an invalidation");
			}
			if (end < 0) {
				return new Invalidation(name, text);
			}
			return name.startsWith(KEY_FORMATS, end) ? new KeyFormats(name.substring(0, end), text)
					: new Comparison(name.substring(0, end), text, name.substring(end + COMPARISON.length()));
		}

	}

}
