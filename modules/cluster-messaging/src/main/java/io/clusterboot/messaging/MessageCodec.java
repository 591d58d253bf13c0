package io.clusterboot.messaging;

import java.lang.reflect.Type;

/**
 * Encodes and decodes payloads of some types. Safe for use by many threads.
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
