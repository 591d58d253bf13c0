package io.clusterboot.internal.messaging;

/**
 * A payload that a protocol has encoded itself. Its handler registers the name with the
 * type {@code byte[]}.
 *
 * @param type the name of its type on the wire
 * @param bytes the encoded payload
 */
@SuppressWarnings("ArrayRecordComponent")
public record EncodedPayload(String type, byte[] bytes) {
}
