package io.clusterboot.internal.messaging;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.clusterboot.messaging.MessageName;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a call: a payload of several values that are encoded separately.
 *
 * @param values up to 4,096 encoded values; null for a null argument
 */
@MessageName("arguments")
public record Arguments(List<byte @Nullable []> values) {

	/** The maximum number of values. */
	public static final int MAX_VALUES = 4096;

	/**
	 * Checks the number of values.
	 * @throws IllegalArgumentException if there are too many
	 */
	public Arguments {
		if (values.size() > MAX_VALUES) {
			throw new IllegalArgumentException("More than " + MAX_VALUES + " arguments");
		}
		values = Collections.unmodifiableList(new ArrayList<>(values));
	}

}
