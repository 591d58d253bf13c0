package io.clusterboot.messaging;

import java.lang.reflect.Type;

/**
 * A payload or an answer together with its declared type. Send this record in place of a
 * value whose runtime class lacks the type arguments that a codec needs, such as a list
 * of a sealed type. The receiver gets only the value.
 *
 * @param value the payload
 * @param type the payload's type, with type arguments
 */
public record TypedPayload(Object value, Type type) {
}
