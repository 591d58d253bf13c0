package io.clusterboot.internal.spring.cache;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.clusterboot.internal.logging.Loggers;

/**
 * The keys of one cache. During a rolling update, another member may build them in
 * another way, so that its key would evict nothing. The receiver then clears the cache.
 * It notices that by the types in a key, and for texts by the literals in the key
 * expressions.
 */
final class Keys {

	private static final int MAX_SHAPES = 1000;

	private static final Pattern LITERAL = Pattern.compile("'[^']*'|\"[^\"]*\"");

	private final String cache;

	private final KeyCodec codec;

	/** Those of the keys that this member has stored or evicted. */
	private final Set<String> shapes = ConcurrentHashMap.newKeySet();

	private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();

	private volatile List<String> formats = List.of();

	Keys(String cache, KeyCodec codec) {
		this.cache = cache;
		this.codec = codec;
	}

	/** Takes the key expressions of the {@code @Cacheable} methods of this cache. */
	void declare(Collection<String> expressions) {
		this.formats = expressions.stream()
			.map((key) -> LITERAL.matcher(key).results().map(MatchResult::group).collect(Collectors.joining()))
			.map((literals) -> Integer.toHexString(literals.hashCode()))
			.distinct()
			.toList();
	}

	/** Returns a hash of the literals of each expression, separated by commas. */
	String formats() {
		return String.join(",", this.formats);
	}

	/** Returns whether an expression has changed, rather than was added or removed. */
	boolean differFrom(String otherFormats) {
		List<String> others = List.of(otherFormats.split(",", -1));
		return !others.containsAll(this.formats) && !this.formats.containsAll(others);
	}

	void learn(Object key) {
		if (this.shapes.size() < MAX_SHAPES) {
			this.shapes.add(this.codec.shapeOf(key).orElse(key.getClass().getName()));
		}
	}

	boolean hasAny() {
		return !this.shapes.isEmpty();
	}

	/** Returns the text of a key, or that of all keys if it cannot travel. */
	String encode(Object key) {
		learn(key);
		Optional<String> text = this.codec.encode(key);
		// The application cannot change the keys of ACLs
		if (text.isEmpty() && !key.getClass().getName().startsWith("org.springframework.security.acls.")
				&& this.reported.add(key.getClass())) {
			Loggers.MESSAGING.warn("Cannot send a key of cache '{}': {}. The other members clear the whole cache "
					+ "instead. Use keys of up to {} characters that consist of texts, numbers, UUIDs, dates, enums, "
					+ "records and lists. In Kotlin, annotate a data class with @JvmRecord.", this.cache,
					key.getClass().getName(), KeyCodec.MAX_LENGTH);
		}
		return text.orElse(CacheMessage.ALL_KEYS);
	}

	/** Returns the key of a text, or nothing if the whole cache has to be cleared. */
	Optional<Object> decode(String text) {
		return text.equals(CacheMessage.ALL_KEYS) ? Optional.empty() : this.codec.decode(text)
			.filter((key) -> this.codec.shapeOf(key).filter(this.shapes::contains).isPresent());
	}

}
