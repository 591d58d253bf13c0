package io.clusterboot.internal.spring.websocket;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;

import org.springframework.util.AntPathMatcher;
import org.springframework.util.PathMatcher;

/**
 * The destinations whose messages reach all members: those that match a configured
 * pattern, and that the broker or the handler of user destinations accepts.
 */
final class SharedDestinations {

	private static final Pattern WILDCARD = Pattern.compile("[*?{]");

	private static final Pattern WILDCARD_BETWEEN_SLASHES = Pattern.compile("/\\*\\*?/|/\\*\\*$");

	private static final PathMatcher SLASHES = new AntPathMatcher();

	private final List<Rule> rules;

	private final List<String> prefixes;

	private final String userPrefix;

	/**
	 * Creates the destinations.
	 * @param patterns the configured patterns
	 * @param matcher the matcher of the broker
	 * @param brokerPrefixes the prefixes of the broker; none if it accepts everything
	 * @param userPrefix the prefix of user destinations, which ends with a slash
	 * @throws InvalidSettingException if a pattern cannot match
	 */
	SharedDestinations(List<String> patterns, PathMatcher matcher, Collection<String> brokerPrefixes,
			String userPrefix) {
		this.userPrefix = userPrefix;
		this.prefixes = brokerPrefixes.isEmpty() ? List.of("")
				: Stream.concat(brokerPrefixes.stream(), Stream.of(userPrefix)).toList();
		this.rules = patterns.stream().map((pattern) -> rule(pattern, matcher)).toList();
	}

	private Rule rule(String pattern, PathMatcher matcher) {
		if (pattern.isBlank()) {
			throw new InvalidSettingException(BrokerBridge.PROPERTY, "contains an empty pattern");
		}
		// If dots separate the segments, the broker's matcher ends /user/** at the first
		// dot, such as that of an e-mail address.
		Rule rule = new Rule(pattern,
				WILDCARD_BETWEEN_SLASHES.matcher(pattern).find() ? List.of(matcher, SLASHES) : List.of(matcher));
		try {
			// Compiles the regular expressions in the pattern.
			rule.matches(pattern);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidSettingException(BrokerBridge.PROPERTY,
					"'" + pattern + "' is not a pattern: " + ex.getMessage());
		}
		if (this.prefixes.stream().noneMatch(rule::canMatchBelow)) {
			throw new InvalidSettingException(BrokerBridge.PROPERTY, "'" + pattern
					+ "' matches no destination of the broker or of a user. These begin with one of " + this.prefixes);
		}
		return rule;
	}

	boolean contains(String destination) {
		if (this.prefixes.stream().noneMatch(destination::startsWith)) {
			return false;
		}
		return matches(destination) || (isOfUser(destination) && matches(withoutUserName(destination)));
	}

	boolean isOfUser(String destination) {
		return destination.startsWith(this.userPrefix);
	}

	private boolean matches(String destination) {
		return this.rules.stream().anyMatch((rule) -> rule.matches(destination));
	}

	/** Returns a user destination in the form to which a browser subscribes. */
	private String withoutUserName(String destination) {
		int endOfName = destination.indexOf('/', this.userPrefix.length());
		return (endOfName < 0) ? destination : this.userPrefix + destination.substring(endOfName + 1);
	}

	private record Rule(String pattern, List<PathMatcher> matchers) {

		boolean matches(String destination) {
			return this.matchers.stream().anyMatch((matcher) -> matcher.match(this.pattern, destination));
		}

		boolean canMatchBelow(String prefix) {
			return this.pattern.startsWith(prefix) || (WILDCARD.matcher(this.pattern).find()
					&& this.matchers.stream().anyMatch((matcher) -> matcher.matchStart(this.pattern, prefix)));
		}

	}

}
