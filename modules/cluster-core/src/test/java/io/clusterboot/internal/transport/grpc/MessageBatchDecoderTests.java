package io.clusterboot.internal.transport.grpc;

import java.util.HexFormat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MessageBatchDecoder} with batches that no encoder writes.
 */
class MessageBatchDecoderTests {

	/** The tags are those of the correlation and of an unknown field. */
	@ParameterizedTest
	@ValueSource(strings = { "20", "38" })
	void aNumberWithMoreThanTenBytesIsRejected(String tag) throws MalformedFrameException {
		assertThat(new MessageBatchDecoder().read(batch(tag, "00"))).hasSize(1);
		assertThatExceptionOfType(MalformedFrameException.class)
			.isThrownBy(() -> new MessageBatchDecoder().read(batch(tag, "f5")));
	}

	/** An empty name, and a message with a number and a payload. */
	private static byte[] batch(String tag, String tenthByte) {
		return HexFormat.of().parseHex("1a00" + "2215" + tag + "f5".repeat(9) + tenthByte + "2a08" + "00".repeat(8));
	}

}
