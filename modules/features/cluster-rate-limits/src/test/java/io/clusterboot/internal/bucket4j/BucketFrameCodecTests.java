package io.clusterboot.internal.bucket4j;

import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

import io.clusterboot.internal.bucket4j.protocol.BucketFrame;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Action;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Answer;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Command;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.HandOver;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Status;
import io.clusterboot.internal.bucket4j.protocol.BucketRules.Copy;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BucketFrameCodecTests {

	private static final byte[] DATA = { 7 };

	private static final Map<String, BucketFrame> FRAMES = Map.of("01000000000000000502" + "00016b0000000107",
			new Command(5, Action.REMOVE, "k", DATA), "020000000000000005" + "0000000100016b00000001070000000000000009",
			new HandOver(5, Map.of("k", new Copy(DATA, 9))), "03000000000000000503" + "0000000107",
			new Answer(5, Status.FAILED, DATA));

	@Test
	void keepsItsFormatAndIgnoresAppendedFields() {
		for (Map.Entry<String, BucketFrame> frame : FRAMES.entrySet()) {
			assertThat(BucketFrameCodec.encode(frame.getValue())).asHexString().isEqualToIgnoringCase(frame.getKey());
			assertThat(BucketFrameCodec.decode(HexFormat.of().parseHex(frame.getKey() + "ff")))
				.usingRecursiveComparison()
				.isEqualTo(frame.getValue());
		}
	}

	@Test
	void refusesWhatIsIncompleteOrUnknown() {
		for (BucketFrame frame : FRAMES.values()) {
			byte[] bytes = BucketFrameCodec.encode(frame);
			for (int length = 0; length < bytes.length; length++) {
				assertRefused(Arrays.copyOf(bytes, length));
			}
		}
		assertRefused(HexFormat.of().parseHex("090000000000000005"));
		assertRefused(HexFormat.of().parseHex("0300000000000000050900000000"));
		assertRefused(HexFormat.of().parseHex("030000000000000005007fffffff"));
	}

	private static void assertRefused(byte[] bytes) {
		assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(() -> BucketFrameCodec.decode(bytes));
	}

}
