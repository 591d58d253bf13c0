package io.clusterboot.internal.topics;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import io.clusterboot.internal.topics.protocol.TopicFrame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests the bytes of frames and messages, which other versions must read.
 */
class TopicFrameCodecTests {

	private static final byte[] ENTRY = LogEntry.encode("T", Map.of("k", "v"), new byte[] { 7 });

	private static final List<TopicFrame> FRAMES = List.of(new TopicFrame.Poll("t", 1, 2, TopicFrame.AT_END, 4),
			new TopicFrame.Ack("t", 1, 2), new TopicFrame.Resend("t", 1, 2), new TopicFrame.Cancel("t", 1),
			new TopicFrame.Batch("t", 1, 2, 3, ByteBuffer.wrap(ENTRY)),
			new TopicFrame.Status("t", 1, TopicFrame.UNASKED, 3, 4, 5, true, 6), new TopicFrame.Invitation("t"),
			new TopicFrame.RoundRequest(-1), new TopicFrame.RollCall(-2), new TopicFrame.Report(1, 2, 3, true),
			new TopicFrame.Summary(List.of(new TopicFrame.Summary.Entry(-1, 2, -3))), new TopicFrame.Finishing(),
			new TopicFrame.Finished());

	@Test
	void eachFrameIsReadAsItWasWritten() {
		FRAMES.forEach((frame) -> assertThat(TopicFrameCodec.decode(TopicFrameCodec.encode(frame))).isEqualTo(frame));
	}

	@Test
	void theBytesOfABatchAreFixed() {
		assertThat(HexFormat.of().formatHex(TopicFrameCodec.encode(FRAMES.get(4))))
			.isEqualTo("42" + "000174" + "03" + "0000000000000001" + "0000000000000002" + "0000000000000003" + "000154"
					+ "0001" + "00016b" + "000176" + "00000001" + "07");
	}

	@Test
	void kindsAndNumbersOfLaterVersionsAreIgnored() {
		assertThat(TopicFrameCodec.decode(new byte[] { 'Z', 0, 0, 0 })).isNull();
		assertThat(TopicFrameCodec.decode(HexFormat.of().parseHex("4300017409" + "0000000000000001".repeat(9))))
			.isEqualTo(new TopicFrame.Cancel("t", 1));
	}

	@Test
	void damagedBytesAreRefusedWithoutALargeAllocation() {
		assertThatIllegalArgumentException().isThrownBy(() -> TopicFrameCodec.decode(new byte[0]));
		SplittableRandom random = new SplittableRandom(41);
		for (int i = 0; i < 3000; i++) {
			byte[] frame = damage(TopicFrameCodec.encode(FRAMES.get(i % FRAMES.size())), random);
			Throwable refused = catchThrowable(() -> TopicFrameCodec.decode(frame));
			assertThat(refused == null || refused instanceof IllegalArgumentException).as("%s", refused).isTrue();
			Throwable incomplete = catchThrowable(() -> LogEntry.read(ByteBuffer.wrap(damage(ENTRY, random))));
			assertThat(incomplete == null || incomplete instanceof BufferUnderflowException).as("%s", incomplete)
				.isTrue();
		}
	}

	private static byte[] damage(byte[] bytes, SplittableRandom random) {
		byte[] damaged = Arrays.copyOf(bytes, Math.max(1, bytes.length - random.nextInt(2)));
		damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
		return damaged;
	}

}
