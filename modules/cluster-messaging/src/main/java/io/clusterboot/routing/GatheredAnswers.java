package io.clusterboot.routing;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The answers of several members to one request. An unreachable member is not asked, and
 * is among the failures with the reason {@code NOT_CONNECTED}.
 *
 * @param answers the answers by member, with null for an empty answer
 * @param failures why the other members did not answer:
 * {@link io.clusterboot.messaging.UndeliveredException} or
 * {@link io.clusterboot.messaging.HandlerFailedException}
 * @param <T> the type of an answer
 */
public record GatheredAnswers<T>(Map<NodeId, @Nullable T> answers, Map<NodeId, Throwable> failures) {

	/**
	 * Copies the maps.
	 */
	public GatheredAnswers {
		answers = Collections.unmodifiableMap(new TreeMap<>(answers));
		failures = Collections.unmodifiableMap(new TreeMap<>(failures));
	}

	/**
	 * Returns whether all members answered.
	 * @return true if there is no failure
	 */
	public boolean isComplete() {
		return this.failures.isEmpty();
	}

}
