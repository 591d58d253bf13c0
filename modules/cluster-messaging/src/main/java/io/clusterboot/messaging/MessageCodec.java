package io.clusterboot.messaging;

import java.lang.reflect.Type;

/**
 * Encodes and decodes payloads of some types. An implementation must be thread-safe.
 * <p>
 * A Spring application needs a bean of this type only for a format other than JSON.
 * Without such a bean, a copy of the application's {@code JsonMapper} serializes records
 * and other objects, with these rules:
 * <ul>
 * <li>The JSON of a sealed type names the subclass in the field {@code "@type"}. The
 * value is the subclass's {@link MessageName} or simple name, or its full name if two
 * subclasses share a name. If the mapper can already read the sealed type, as with
 * {@code @JsonTypeInfo}, that format is used instead.</li>
 * <li>Sending fails for a subclass of a {@code non-sealed} subtype, so send only classes
 * that a {@code permits} clause covers.</li>
 * <li>If a list is itself the payload, the type of its elements is unknown at run time,
 * so the JSON does not name their subclasses. Wrap such a list in a record, or in a
 * {@link TypedPayload} that states its type.</li>
 * <li>Null and empty values are sent, whatever the mapper or {@code @JsonInclude} says.
 * There are two exceptions: a custom inclusion filter still applies, and so does a
 * setting that omits an {@code Optional} or a {@code JsonNode} that is null. A field that
 * is {@code transient} and has no getter, or that has {@code @JsonIgnore}, is left
 * out.</li>
 * <li>The JSON of an event also contains its final and read-only fields. Unless you have
 * changed the mapper's visibility rules, the JSON contains each field that is not private
 * or that has an accessor such as {@code id()}. Some types cannot be created from JSON,
 * such as a logger or a clock. A field of such a type keeps its initial value on the
 * receiver if the field is final or has no public accessor.</li>
 * <li>At any time, you can add or remove a getter that only computes its value. If you
 * rename a field and keep a getter with the old name, the receiver does not notice the
 * renaming, so put the old name into {@code @JsonAlias} on the field.</li>
 * <li>An unknown enum constant, or a fraction for a whole number, is refused even if the
 * mapper accepts it. {@code fail-on-unknown-properties} and
 * {@code fail-on-missing-creator-properties} have no effect.</li>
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
	 * @throws RuntimeException if the bytes are not a payload of that type
	 */
	Object decode(byte[] bytes, Type type);

}
