package io.clusterboot.internal.transport.grpc;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.v1.Wire;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MessageBatchEncoder} and {@link MessageBatchDecoder}, which are
 * compatible with protobuf and enforce limits.
 */
class MessageBatchTests {

	@Property(tries = 200)
	void aDecodedBatchEqualsTheEncodedOne(@ForAll("frames") List<Envelope> frame) throws MalformedFrameException {
		assertSame(new MessageBatchDecoder().read(new MessageBatchEncoder().write(frame)), frame);
	}

	@Property(tries = 200)
	@Tag("slow")
	void theEncodingIsCompatibleWithProtobuf(@ForAll("frames") List<Envelope> frame)
			throws InvalidProtocolBufferException, MalformedFrameException {
		Wire.MessageBatch batch = Wire.MessageBatch.parseFrom(new MessageBatchEncoder().write(frame));
		assertThat(batch.getEnvelopesCount()).isEqualTo(frame.size());
		assertSame(new MessageBatchDecoder().read(batch.toByteArray()), frame);
	}

	@Property(tries = 100)
	void encoderAndDecoderCanBeReused(@ForAll("frames") List<Envelope> first, @ForAll("frames") List<Envelope> second)
			throws MalformedFrameException {
		MessageBatchEncoder writer = new MessageBatchEncoder();
		MessageBatchDecoder reader = new MessageBatchDecoder();
		assertSame(reader.read(writer.write(first)), first);
		assertSame(reader.read(writer.write(second)), second);
	}

	@Property(tries = 200)
	@Tag("slow")
	void aTruncatedBatchIsRejectedOrHoldsTheFirstMessages(@ForAll("frames") List<Envelope> frame,
			@ForAll double where) {
		byte[] bytes = new MessageBatchEncoder().write(frame);
		byte[] start = Arrays.copyOf(bytes, (int) (Math.abs(where % 1) * bytes.length));
		try {
			List<Envelope> read = new MessageBatchDecoder().read(start);
			assertThat(read).hasSizeLessThan(frame.size());
			assertSame(read, frame.subList(0, read.size()));
		}
		catch (MalformedFrameException ex) {
			assertThat(ex.getMessage()).isNotBlank();
		}
	}

	@Example
	void largePayloadsArriveAtEachPlaceOfAFrame() throws InvalidProtocolBufferException, MalformedFrameException {
		byte[] content = new byte[100_000];
		new Random(1).nextBytes(content);
		Envelope large = new Envelope(Envelope.Kind.ASK, "h", "t", 1, Map.of("a", "b"), content);
		Envelope empty = new Envelope(Envelope.Kind.TELL, "h", "t", 0, Map.of(), new byte[0]);
		for (List<Envelope> frame : List.of(List.of(large), List.of(empty, large), List.of(large, empty),
				List.of(large, large))) {
			byte[] bytes = ByteString.copyFrom(new MessageBatchEncoder().writeHead(frame))
				.concat(ByteString.copyFrom(frame.get(frame.size() - 1).payload()))
				.toByteArray();
			assertThat(bytes).isEqualTo(new MessageBatchEncoder().write(frame));
			assertSame(new MessageBatchDecoder().read(bytes), frame);
			assertSame(new MessageBatchDecoder().read(Wire.MessageBatch.parseFrom(bytes).toByteArray()), frame);
		}
	}

	/** It may wait for long, and must not keep the large one in memory. */
	@Example
	void aSmallPayloadIsCopiedOutOfItsFrame() throws MalformedFrameException {
		Envelope small = new Envelope(Envelope.Kind.TELL, "h", "t", 0, Map.of(), new byte[] { 1 });
		Envelope large = new Envelope(Envelope.Kind.TELL, "h", "t", 0, Map.of(), new byte[100_000]);
		byte[] frame = new MessageBatchEncoder().write(List.of(small, large));
		List<Envelope> read = new MessageBatchDecoder().read(frame);
		Arrays.fill(frame, (byte) 9);
		assertThat(read).extracting((message) -> message.payload()[0]).containsExactly((byte) 1, (byte) 9);
	}

	@Example
	void aMessageThatIsLongerThanTheRestOfItsBatchIsRejected() {
		byte[] name = { Wire.MessageBatch.NAMES_FIELD_NUMBER << 3 | 2, 1, 'a' };
		byte[] message = { Wire.MessageBatch.ENVELOPES_FIELD_NUMBER << 3 | 2, 5 };
		assertIsRefused(ByteBuffer.allocate(5).put(name).put(message).array(), "Not a frame");
	}

	@Example
	void aBatchWithTooManyMessagesIsRejected() {
		assertIsRead(batch(MessageBatchDecoder.ENVELOPES, 1));
		assertIsRefused(batch(MessageBatchDecoder.ENVELOPES + 1, 1), "The number of messages");
	}

	@Example
	void aBatchWithTooManyNamesIsRejected() {
		assertIsRead(batch(1, MessageBatchDecoder.NAMES));
		assertIsRefused(batch(1, MessageBatchDecoder.NAMES + 1), "The number of names");
	}

	@Example
	void namesThatAreTooLongOrHaveControlCharactersAreRejected() {
		assertIsRead(named("n".repeat(255)));
		assertIsRefused(named("n".repeat(256)), "The length of a message's name");
		assertIsRefused(named("a\nb"), "Control characters");
	}

	@Example
	void tooManyAndTooLargeHeadersAreRejected() {
		Map<String, String> most = new HashMap<>();
		for (int i = 0; i < Envelope.MAX_HEADERS; i++) {
			most.put("h" + i, "x".repeat(Envelope.MAX_HEADER_BYTES - 3));
		}
		assertIsRead(with(most));
		most.put("one more", "");
		assertIsRefused(with(most), "The number of headers");
		assertIsRead(with(Map.of("h", "x".repeat(Envelope.MAX_HEADER_BYTES - 1))));
		assertIsRefused(with(Map.of("h", "x".repeat(Envelope.MAX_HEADER_BYTES + 16))), "The size of a header");
	}

	@Example
	void unknownKindsAndInvalidNameReferencesAreRejected() {
		Wire.Envelope.Builder message = Wire.Envelope.newBuilder();
		assertIsRefused(batch(message.setKindValue(5)), "The kind of a message");
		assertIsRefused(batch(message.setKindValue(-1)), "The kind of a message");
		assertIsRefused(batch(message.setKindValue(0).setHandler(1)), "The place of a name");
		assertIsRefused(batch(message.setHandler(0).setType(-1)), "The place of a name");
		assertIsRefused(Wire.MessageBatch.newBuilder().addNames("n").build().toByteArray(), "without messages");
		assertIsRefused(Wire.MessageBatch.newBuilder()
			.setAccepted(Wire.ConversationAccepted.getDefaultInstance())
			.addNames("n")
			.addEnvelopes(Wire.Envelope.newBuilder())
			.build()
			.toByteArray(), "A second hello");
	}

	/** Compares messages by content, as arrays are only equal to themselves. */
	static void assertSame(List<Envelope> read, List<Envelope> expected) {
		assertThat(read.stream().map(MessageBatchTests::parts).toList())
			.isEqualTo(expected.stream().map(MessageBatchTests::parts).toList());
	}

	private static List<Object> parts(Envelope envelope) {
		return List.of(envelope.kind(), envelope.handler(), envelope.type(), envelope.correlation(), envelope.headers(),
				ByteString.copyFrom(envelope.payload()));
	}

	private static void assertIsRead(byte[] bytes) {
		assertThatCode(() -> new MessageBatchDecoder().read(bytes)).doesNotThrowAnyException();
	}

	private static void assertIsRefused(byte[] bytes, String message) {
		assertThatExceptionOfType(MalformedFrameException.class).isThrownBy(() -> new MessageBatchDecoder().read(bytes))
			.withMessageContaining(message);
	}

	private static byte[] batch(int envelopes, int names) {
		return Wire.MessageBatch.newBuilder()
			.addAllNames(Collections.nCopies(names, "n"))
			.addAllEnvelopes(Collections.nCopies(envelopes, Wire.Envelope.getDefaultInstance()))
			.build()
			.toByteArray();
	}

	private static byte[] batch(Wire.Envelope.Builder message) {
		return Wire.MessageBatch.newBuilder().addNames("n").addEnvelopes(message).build().toByteArray();
	}

	private static byte[] named(String name) {
		return Wire.MessageBatch.newBuilder()
			.addNames(name)
			.addEnvelopes(Wire.Envelope.newBuilder())
			.build()
			.toByteArray();
	}

	private static byte[] with(Map<String, String> headers) {
		return batch(Wire.Envelope.newBuilder().putAllHeaders(headers).setPayload(ByteString.EMPTY));
	}

	@Provide
	Arbitrary<List<Envelope>> frames() {
		Arbitrary<String> names = Arbitraries.of("", "quotes", "prices", "ä", "\uD83D\uDE00", "n".repeat(255));
		Arbitrary<String> texts = Arbitraries.strings().ofMaxLength(50).filter(MessageBatchTests::isUnicode);
		Arbitrary<Map<String, String>> headers = Arbitraries.maps(texts, texts).ofMaxSize(4);
		Arbitrary<byte[]> payloads = Arbitraries.bytes().array(byte[].class).ofMaxSize(300);
		return Combinators
			.combine(Arbitraries.of(Envelope.Kind.class), names, names, Arbitraries.longs(), headers, payloads)
			.as(Envelope::new)
			.list()
			.ofMinSize(1)
			.ofMaxSize(40)
			.map(ArrayList::new);
	}

	/** Half of a surrogate pair cannot be encoded in UTF-8. */
	private static boolean isUnicode(String text) {
		return java.nio.charset.StandardCharsets.UTF_8.newEncoder().canEncode(text);
	}

}
