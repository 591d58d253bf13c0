package io.clusterboot.internal.spring.cache;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Notices;

import org.springframework.util.PatternMatchUtils;

/**
 * The entries of {@code clusterboot.cache.names}: names, and patterns with {@code *}.
 */
final class CacheNames {

	private final List<String> entries;

	private final Notices notices;

	private volatile Set<String> ofAnnotations = Set.of();

	private volatile boolean derived;

	CacheNames(Collection<String> entries, Notices notices) {
		this.notices = notices;
		this.entries = entries.stream().distinct().toList();
	}

	static boolean isPattern(String entry) {
		return entry.contains("*");
	}

	static boolean matches(String entry, String name) {
		return PatternMatchUtils.simpleMatch(entry, name);
	}

	List<String> entries() {
		return this.entries;
	}

	boolean match(String name) {
		return this.entries.stream().anyMatch((entry) -> matches(entry, name));
	}

	/** Returns the failure for a listed cache or region that cannot be covered. */
	InvalidSettingException refusal(String name, String reason) {
		String patterns = this.entries.stream()
			.filter((entry) -> isPattern(entry) && matches(entry, name))
			.collect(Collectors.joining("' and '"));
		return new InvalidSettingException(ClusterCaches.PROPERTY, patterns.isEmpty() ? reason
				: reason + ". To leave it out, replace '" + patterns + "' with names or patterns that do not match it");
	}

	/** Warns of a name in an assumption that is not listed, such as {@code true}. */
	void checkAssumed(String name) {
		if (!isPattern(name) && !match(name)) {
			this.notices.warnOnce("messaging.cache-assumption-unlisted", name,
					"An assumption names no listed cache: '" + name
							+ "'. The properties below clusterboot.cache.assume take names from "
							+ ClusterCaches.PROPERTY + ".");
		}
	}

	/**
	 * Takes what the application declares.
	 * @param derived whether a resolver may turn these names into any others
	 */
	void declare(Set<String> ofAnnotations, boolean derived) {
		this.ofAnnotations = ofAnnotations;
		this.derived = derived;
	}

	/**
	 * Warns if a cache that is not listed may be what an entry means, as with a prefix
	 * for each tenant.
	 * @param used tells whether the application has used a cache that an entry matches
	 */
	void onUnlisted(String name, Predicate<String> used) {
		for (String entry : this.entries) {
			if ((this.derived || lettersOf(name).contains(lettersOf(entry))) && !this.ofAnnotations.contains(name)
					&& !used.test(entry)) {
				this.notices.warnOnce("messaging.cache-name-derived", entry,
						"Listed cache is not the one in use: '" + entry
								+ "'. So far, the application has not used it, but asks for '" + name
								+ "', whose evictions stay on this member. If it derives its names, list a pattern in "
								+ ClusterCaches.PROPERTY + ", such as '*" + entry.replace("*", "") + "*'.");
			}
		}
	}

	private static String lettersOf(String name) {
		return name.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
	}

}
