package io.clusterboot.internal.spring.bucket4j;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

import io.github.bucket4j.distributed.serialization.DataOutputSerializationAdapter;
import io.github.bucket4j.distributed.serialization.Scope;
import io.github.bucket4j.distributed.serialization.SerializationHandle;
import io.github.bucket4j.distributed.versioning.Versions;

/**
 * The binary format of Bucket4j, which names no classes. Bucket4j's own helper for it has
 * other methods in each version, and the application chooses the version.
 */
final class Bucket4jFormat {

	private Bucket4jFormat() {
	}

	static <T> byte[] write(SerializationHandle<T> type, T value, Scope scope) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
		try {
			type.serialize(DataOutputSerializationAdapter.INSTANCE, new DataOutputStream(bytes), value,
					Versions.getLatest(), scope);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

	static <T> T read(SerializationHandle<T> type, byte[] bytes) {
		try {
			return type.deserialize(DataOutputSerializationAdapter.INSTANCE,
					new DataInputStream(new ByteArrayInputStream(bytes)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
