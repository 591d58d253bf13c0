package io.clusterboot.internal.spring.cache;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Notices;
import org.slf4j.event.Level;

/**
 * The keys of one cache. During a rolling update, another member may build them in
 * another way, so that its key would evict nothing. The receiver notices that by the
 * types in a key, and for texts by the key expressions.
 */
final class Keys {

	private static final int MAX_SHAPES = 1000;

	private final String cache;

	private final KeyCodec codec;

	/** Those of the keys that this member has loaded or evicted. */
	private final Set<String> shapes = ConcurrentHashMap.newKeySet();

	private final Set<String> evicted = ConcurrentHashMap.newKeySet();

	private final Notices notices;

	private volatile KeyUse declared = KeyUse.UNDECLARED;

	private volatile boolean named;

	private volatile boolean generated;

	private volatile boolean usedDirectly;

	Keys(String cache, KeyCodec codec, Notices notices) {
		this.notices = notices;
		this.cache = cache;
		this.codec = codec;
	}

	/** Takes whether a {@code @Cacheable} method names the cache. */
	void declareNamed(boolean named) {
		this.named = named;
	}

	void declare(KeyUse declared) {
		this.declared = declared;
	}

	void declareGenerator() {
		this.generated = true;
	}

	/** If so, no declaration shows whether another member builds them alike. */
	boolean areBuiltInCode() {
		return this.generated || (!this.named && (this.usedDirectly || this.declared.loaders().isEmpty()));
	}

	KeyUse use() {
		return this.declared.withShapes(this.shapes, this.evicted);
	}

	/** Returns a number that grows when the {@link #use} changes. */
	int shapeCount() {
		return this.shapes.size() + this.evicted.size();
	}

	static String hash(Object texts) {
		return Integer.toHexString(texts.toString().hashCode());
	}

	void reportDifference() {
		this.notices.logOnce(Level.INFO, "messaging.cache-keys-differ", this.cache,
				"Another member may build other keys for a cache: '" + this.cache
						+ "'. It has used other key types or has other @Cacheable methods, "
						+ "so its evictions also remove the entries that they may miss. "
						+ "If it evicts each key that changes, add the cache to clusterboot.cache.assume.same-keys.");
	}

	void learn(Object key) {
		if (!this.usedDirectly && CacheCall.current() == null) {
			this.usedDirectly = true;
		}
		if (this.shapes.size() < MAX_SHAPES) {
			this.shapes.add(shapeOf(key));
		}
	}

	String shapeOf(Object key) {
		return this.codec.shapeOf(key).orElse(key.getClass().getName());
	}

	boolean hasAny() {
		return !this.shapes.isEmpty();
	}

	/** Returns the text of a key, or that of all keys if it cannot travel. */
	String encode(Object key) {
		learn(key);
		Optional<String> text = this.codec.encode(key);
		if (text.isPresent() && this.evicted.size() < MAX_SHAPES) {
			this.evicted.add(shapeOf(key));
		}
		// The application cannot change the keys of ACLs
		if (text.isEmpty() && !AclCaches.isOfAcls(key)) {
			String subject = "cache '" + this.cache + "': " + key.getClass().getName();
			this.notices.warnOnce("messaging.cache-key-unsendable", subject, "Cannot send a key of " + subject
					+ ". The other members clear the whole cache instead. Use keys of up to " + KeyCodec.MAX_LENGTH
					+ " characters that consist of texts, numbers, UUIDs, dates, enums, records and lists. "
					+ "In Kotlin, annotate a data class with @JvmRecord.");
		}
		return text.orElse(CacheMessage.ALL_KEYS);
	}

	Optional<String> tryEncode(Object key) {
		return this.codec.encode(key);
	}

	/** Returns the key of a text, or nothing if this member cannot have such a key. */
	Optional<Object> decode(String text) {
		return text.equals(CacheMessage.ALL_KEYS) ? Optional.empty() : this.codec.decode(text);
	}

	/** Returns whether this member has used a key of the same types. */
	boolean isFamiliar(Object key) {
		return this.codec.shapeOf(key).filter(this.shapes::contains).isPresent();
	}

}
