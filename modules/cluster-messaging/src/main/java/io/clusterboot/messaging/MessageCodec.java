package io.clusterboot.messaging;

import java.lang.reflect.Type;

/**
 * Encodes and decodes payloads of some types. Safe for use by many threads.
 * <p>
 * A Spring application needs a bean of this type only for another format than JSON.
 * Without one, records and other objects are written by a copy of its {@code JsonMapper},
 * with these rules:
 * <ul>
 * <li>The JSON of a sealed type names the subclass in the field {@code "@type"}: by its
 * {@link MessageName} or simple name, or by its full name if two subclasses share a name.
 * If the mapper can already read the sealed type, as with {@code @JsonTypeInfo}, that
 * format is used instead.</li>
 * <li>Sending fails for a subclass of a {@code non-sealed} subtype, so send only classes
 * that a {@code permits} clause covers.</li>
 * <li>If a list is itself the payload, the type of its elements is unknown at run time,
 * so the JSON does not name their subclasses. Wrap such a list in a record, or in a
 * {@link TypedPayload} that states its type.</li>
 * <li>With {@code fail-on-unknown-properties} or
 * {@code fail-on-missing-creator-properties}, you can still add and remove fields, but a
 * renamed field fails with {@code MALFORMED}.</li>
 * <li>If the mapper omits null or empty values, an omitted field beside an added one
 * looks like a renaming. The receiver then logs at the level INFO instead of WARN. With
 * the two settings above, or if a primitive is absent, it refuses such a message.</li>
 * <li>With {@code fail-on-null-creator-properties}, each component of a record that is
 * not a primitive is required.</li>
 * </ul>
 */
public interface MessageCodec {

	/**
	 * Returns whether this codec supports a type.
	 * @param type the type
	 * @return true if this codec encodes and decodes the type
	 */
	boolean supports(Type type);

	/**
	 * Encodes a payload.
	 * @param payload the payload, of a supported type
	 * @return the bytes, which must not be changed afterwards
	 */
	byte[] encode(Object payload);

	/**
	 * Encodes a payload whose declared type is known. By default, the type is ignored.
	 * @param payload the payload, of a supported type
	 * @param type the declared type, with its type arguments
	 * @return the bytes, which must not be changed afterwards
	 */
	default byte[] encode(Object payload, Type type) {
		return encode(payload);
	}

	/**
	 * Decodes a payload.
	 * @param bytes the received bytes, which may be invalid
	 * @param type the expected type
	 * @return the payload, of that type
	 * @throws RuntimeException if the bytes are not such a payload
	 */
	Object decode(byte[] bytes, Type type);

}
