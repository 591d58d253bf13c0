package io.clusterboot.internal.spring.websocket;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Notices;

import org.springframework.util.AntPathMatcher;
import org.springframework.util.PathMatcher;

/**
 * The destinations whose messages reach all members: those that match a configured
 * pattern, and that the broker or the handler of user destinations accepts.
 * <p>
 * A pattern that cannot work as it is written gets the slash or the wildcard that it
 * lacks. Any other is never widened, because code that runs on each member relies on
 * destinations that are not listed. It causes a warning if it narrowly misses a message.
 */
final class SharedDestinations {

	private static final Pattern WILDCARD = Pattern.compile("[*?{]");

	private static final Pattern WILDCARD_BETWEEN_SLASHES = Pattern.compile("/\\*\\*?/|/\\*\\*$");

	private static final PathMatcher SLASHES = new AntPathMatcher();

	private final List<Rule> rules;

	private final Set<String> matched = ConcurrentHashMap.newKeySet();

	private final Notices notices;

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
	SharedDestinations(List<String> patterns, PathMatcher matcher, Collection<String> brokerPrefixes, String userPrefix,
			Notices notices) {
		this.notices = notices;
		this.userPrefix = userPrefix;
		this.prefixes = brokerPrefixes.isEmpty() ? List.of("")
				: Stream.concat(brokerPrefixes.stream(), Stream.of(userPrefix)).toList();
		this.rules = patterns.stream()
			.flatMap((entry) -> Stream.of(entry.strip().split("[,;\\s]+(?=/)", -1)))
			.map((pattern) -> complete(pattern, matcher))
			.toList();
	}

	private Rule complete(String pattern, PathMatcher matcher) {
		if (pattern.isEmpty()) {
			throw new InvalidSettingException(BrokerBridge.PROPERTY, "contains an empty pattern");
		}
		String whole = (pattern.endsWith("/") || pattern.endsWith(".")) ? pattern + "**" : pattern;
		return Stream.of(whole, whole.startsWith("/") ? whole.substring(1) : "/" + whole)
			.flatMap((form) -> Stream.of(form, form + "/**", form + ".**"))
			.map((form) -> rule(form, matcher))
			.filter((rule) -> this.prefixes.stream().anyMatch(rule::canMatchBelow))
			.findFirst()
			.orElseThrow(() -> new InvalidSettingException(BrokerBridge.PROPERTY, "'" + pattern
					+ "' matches no destination of the broker or of a user. These begin with one of " + this.prefixes));
	}

	private static Rule rule(String pattern, PathMatcher matcher) {
		// Without variables, a comment after it, and the wildcard of other brokers.
		String loose = loosely(pattern.replaceAll("\\{.*}", "*").replaceAll("\\s.*", "").replace("#", "**")) + "/**";
		// If dots separate the segments, the broker's matcher ends /user/** at the first
		// dot, such as that of an e-mail address.
		Rule rule = new Rule(pattern, loose,
				WILDCARD_BETWEEN_SLASHES.matcher(pattern).find() ? List.of(matcher, SLASHES) : List.of(matcher));
		try {
			// Compiles the regular expressions in the pattern.
			rule.matches(pattern);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidSettingException(BrokerBridge.PROPERTY,
					"'" + pattern + "' is not a pattern: " + ex.getMessage());
		}
		return rule;
	}

	/** Ignores the case, and the kind of separator. */
	private static String loosely(String text) {
		return "/" + text.toLowerCase(Locale.ROOT).replace('.', '/');
	}

	boolean contains(String destination) {
		List<Rule> matching = this.rules.stream()
			.filter((rule) -> isAccepted(destination) && matches(rule, destination))
			.toList();
		matching.forEach((rule) -> this.matched.add(rule.pattern()));
		return !matching.isEmpty();
	}

	/** Warns once of each pattern that was probably meant for the destination. */
	boolean containsOrWarn(String destination) {
		boolean shared = contains(destination);
		if (!shared && isAccepted(destination)) {
			this.rules.forEach((rule) -> warnIfMeant(rule, destination));
		}
		return shared;
	}

	private void warnIfMeant(Rule rule, String destination) {
		String listable = withoutUserName(destination);
		// For a user, this is the argument of convertAndSendToUser.
		String sent = isOfUser(destination) ? listable.substring(this.userPrefix.length() - 1) : destination;
		Stream<String> forms = isOfUser(destination) ? Stream.of(listable, sent, "/user" + sent)
				: Stream.of(destination);
		boolean meant = rule.matches(sent) || (!this.matched.contains(rule.pattern())
				&& forms.anyMatch((form) -> SLASHES.match(rule.loose(), loosely(form))));
		if (meant) {
			this.notices.warnOnce("messaging.websocket-destination-unlisted", rule.pattern(),
					"WebSocket messages reach only the browsers of this member: " + listable + ". '" + rule.pattern()
							+ "' in " + BrokerBridge.PROPERTY + " does not match this destination. "
							+ "If they should reach all members, list it, or a pattern that ends with /**");
		}
	}

	private boolean isAccepted(String destination) {
		return this.prefixes.stream().anyMatch(destination::startsWith);
	}

	boolean isOfUser(String destination) {
		return destination.startsWith(this.userPrefix);
	}

	private boolean matches(Rule rule, String destination) {
		return rule.matches(destination) || (isOfUser(destination) && rule.matches(withoutUserName(destination)));
	}

	/** Returns a user destination in the form to which a browser subscribes. */
	private String withoutUserName(String destination) {
		int endOfName = isOfUser(destination) ? destination.indexOf('/', this.userPrefix.length()) : -1;
		return (endOfName < 0) ? destination : this.userPrefix + destination.substring(endOfName + 1);
	}

	private record Rule(String pattern, String loose, List<PathMatcher> matchers) {

		boolean matches(String destination) {
			return this.matchers.stream().anyMatch((matcher) -> matcher.match(this.pattern, destination));
		}

		boolean canMatchBelow(String prefix) {
			return this.pattern.startsWith(prefix) || (WILDCARD.matcher(this.pattern).find()
					&& this.matchers.stream().anyMatch((matcher) -> matcher.matchStart(this.pattern, prefix)));
		}

	}

}
