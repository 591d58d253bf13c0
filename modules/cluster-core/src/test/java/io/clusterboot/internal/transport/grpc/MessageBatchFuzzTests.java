package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.v1.Wire;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link MessageBatchDecoder} with arbitrary batches: see
 * docs/internals/wire.md.
 */
@Tag("long")
class MessageBatchFuzzTests {

	/**
	 * If the first byte is even, the rest is decoded as a batch. Otherwise the rest
	 * controls the generation of a batch, which may be damaged.
	 */
	@MethodSource("seeds")
	@FuzzTest
	void anyInputIsRejectedOrDecodedAsProtobufDecodesIt(byte[] input)
			throws MalformedFrameException, InvalidProtocolBufferException {
		FuzzedChoices choices = new FuzzedChoices(input);
		byte[] bytes = (choices.below(2) == 0)
				? java.util.Arrays.copyOfRange(input, Math.min(1, input.length), input.length) : generated(choices);
		List<Envelope> envelopes;
		try {
			envelopes = new MessageBatchDecoder().read(bytes);
		}
		catch (MalformedFrameException ex) {
			assertThat(ex.getMessage()).isNotBlank();
			return;
		}
		assertThat(envelopes).hasSizeBetween(1, MessageBatchDecoder.ENVELOPES);
		Wire.MessageBatch batch = Wire.MessageBatch.parseFrom(bytes);
		assertThat(batch.getEnvelopesCount()).isEqualTo(envelopes.size());
		for (int i = 0; i < envelopes.size(); i++) {
			assertSame(envelopes.get(i), batch.getEnvelopes(i), batch.getNamesList());
		}
		MessageBatchTests.assertSame(new MessageBatchDecoder().read(new MessageBatchEncoder().write(envelopes)),
				envelopes);
	}

	private static void assertSame(Envelope read, Wire.Envelope wire, List<String> names) {
		assertThat(read.kind().ordinal()).isEqualTo(wire.getKindValue());
		assertThat(read.handler()).isEqualTo(names.get(wire.getHandler()));
		assertThat(read.type()).isEqualTo(names.get(wire.getType()));
		assertThat(read.correlation()).isEqualTo(wire.getCorrelation());
		assertThat(read.payload()).isEqualTo(wire.getPayload().toByteArray());
		assertThat(read.headers()).isEqualTo(wire.getHeadersMap());
	}

	private static byte[] generated(FuzzedChoices choices) {
		Wire.MessageBatch.Builder batch = Wire.MessageBatch.newBuilder();
		for (int i = choices.below(4); i > 0; i--) {
			batch.addNames(new String(choices.some(), java.nio.charset.StandardCharsets.UTF_8));
		}
		for (int i = choices.below(6); i > 0; i--) {
			Wire.Envelope.Builder envelope = Wire.Envelope.newBuilder()
				.setKindValue((int) choices.number())
				.setHandler((int) choices.number())
				.setType((int) choices.number())
				.setCorrelation(choices.number())
				.setPayload(ByteString.copyFrom(choices.some()));
			for (int j = choices.below(3); j > 0; j--) {
				envelope.putHeaders("header" + choices.next(), "value" + choices.next());
			}
			batch.addEnvelopes(envelope);
		}
		if (choices.rarely(20)) {
			batch.setAccepted(Wire.ConversationAccepted.getDefaultInstance());
		}
		byte[] bytes = batch.build().toByteArray();
		if (bytes.length > 0 && choices.rarely(3)) {
			bytes[choices.next() % bytes.length] ^= (byte) (1 << choices.below(8));
		}
		return bytes;
	}

	static Stream<byte[]> seeds() {
		byte[] payload = { 1, 2, 3 };
		return FuzzSeeds
			.of(Stream
				.of(List.of(new Envelope(Envelope.Kind.TELL, "quotes", "byte[]", 0, Map.of(), payload)),
						List.of(new Envelope(Envelope.Kind.ASK, "quotes", "String", 7, Map.of("trace", "00-1"),
								payload), new Envelope(Envelope.Kind.REPLY, "", "String", 7, Map.of(), payload),
								new Envelope(Envelope.Kind.FAILURE, "", "TIMEOUT", 8, Map.of(), new byte[0])))
				.map((envelopes) -> new MessageBatchEncoder().write(envelopes)));
	}

}
