package io.clusterboot.benchmarks.entities;

import java.nio.ByteBuffer;

/**
 * The 100 bytes of a call and of its answer. They begin with the number of the entity and
 * the count of its calls.
 */
final class Payload {

	static final int BYTES = 100;

	private Payload() {
	}

	static byte[] of(int entity, int count) {
		return ByteBuffer.allocate(BYTES).putInt(entity).putInt(count).array();
	}

	static int entity(byte[] payload) {
		return ByteBuffer.wrap(payload).getInt(0);
	}

	static int count(byte[] payload) {
		return ByteBuffer.wrap(payload).getInt(Integer.BYTES);
	}

	static byte[] setCount(byte[] payload, int count) {
		return ByteBuffer.wrap(payload).putInt(Integer.BYTES, count).array();
	}

	static String id(int entity) {
		return "entity-" + entity;
	}

}
