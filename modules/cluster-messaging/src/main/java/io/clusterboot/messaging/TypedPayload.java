package io.clusterboot.messaging;

import java.lang.reflect.Type;

/**
 * A payload or an answer together with its declared type. Send it in place of a value
 * whose class does not tell a codec enough, such as a list of a sealed type. The receiver
 * gets the value.
 *
 * @param value the payload
 * @param type its type, with type arguments
 */
public record TypedPayload(Object value, Type type) {
}
