package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.clusterboot.ClusterId;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link FrameCodec} with arbitrary frames: see docs/internals/wire.md.
 */
@Tag("long")
class FrameFuzzTests {

	static final List<NodeId> NODES = List.of(new NodeId(new NodeAddress("127.0.0.1", 7001), 5),
			new NodeId(new NodeAddress("127.0.0.1", 7002), 6), new NodeId(new NodeAddress("127.0.0.1", 7003), 7),
			new NodeId(new NodeAddress("127.0.0.1", 7002), 8));

	/**
	 * If the first byte is even, the rest is decoded as a frame. Otherwise the rest
	 * controls a generator.
	 */
	@MethodSource("seeds")
	@FuzzTest
	void anyInputIsRejectedOrDecodesToAFrameThatCanBeEncodedAgain(byte[] input) throws MalformedFrameException {
		FuzzedChoices choices = new FuzzedChoices(input);
		byte[] bytes = (choices.below(2) == 0)
				? java.util.Arrays.copyOfRange(input, Math.min(1, input.length), input.length)
				: generated(new MessageGenerator(choices, NODES, new ClusterId(1, 2)));
		Frame frame;
		try {
			frame = new FrameCodec().decode(FrameCodec.parse(bytes));
		}
		catch (MalformedFrameException ex) {
			assertThat(ex.getMessage()).isNotBlank();
			return;
		}
		byte[] written = new FrameCodec().encode(frame);
		assertThat(new FrameCodec().decode(FrameCodec.parse(written))).isEqualTo(frame);
	}

	private static byte[] generated(MessageGenerator generator) {
		return generator.bytes(generator.frame().toByteArray());
	}

	static Stream<byte[]> seeds() {
		return FuzzSeeds.of(FuzzSeeds.frames());
	}

}
