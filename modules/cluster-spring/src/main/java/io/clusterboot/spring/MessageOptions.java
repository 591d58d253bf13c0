package io.clusterboot.spring;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.clusterboot.routing.Router.AskRequest;
import org.jspecify.annotations.Nullable;

/**
 * The options that all message targets have in common.
 *
 * @param headers the headers of each message
 * @param timeout how long to wait for an answer
 * @param idempotent whether an ask may safely be handled twice
 */
record MessageOptions(Map<String, String> headers, Duration timeout, boolean idempotent) {

	MessageOptions withHeader(String name, String value) {
		Map<String, String> all = new HashMap<>(this.headers);
		all.put(name, value);
		return new MessageOptions(Map.copyOf(all), this.timeout, this.idempotent);
	}

	MessageOptions withTimeout(Duration timeout) {
		return new MessageOptions(this.headers, timeout, this.idempotent);
	}

	MessageOptions asIdempotent() {
		return new MessageOptions(this.headers, this.timeout, true);
	}

	<T> AskRequest<T> question(Object payload, @Nullable Object key, Type answer) {
		return new AskRequest<>(payload, this.headers, key, answer, this.timeout, this.idempotent);
	}

}
