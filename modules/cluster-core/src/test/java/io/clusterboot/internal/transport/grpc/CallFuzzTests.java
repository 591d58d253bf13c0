package io.clusterboot.internal.transport.grpc;

import java.util.Arrays;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.clusterboot.ClusterId;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link CallCodec} with arbitrary requests and responses: see
 * docs/internals/wire.md.
 */
@Tag("long")
class CallFuzzTests {

	/**
	 * If the first byte is even, the rest is decoded as a request and as a response.
	 * Otherwise the rest controls a generator.
	 */
	@MethodSource("seeds")
	@FuzzTest
	void anyInputIsRejectedOrDecodesToACallThatCanBeEncodedAgain(byte[] input) throws MalformedFrameException {
		FuzzedChoices choices = new FuzzedChoices(input);
		if (choices.below(2) == 0) {
			byte[] bytes = Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
			request(bytes);
			response(bytes);
		}
		else {
			MessageGenerator generator = new MessageGenerator(choices, FrameFuzzTests.NODES, new ClusterId(1, 2));
			request(generator.bytes(generator.request().toByteArray()));
			response(generator.bytes(generator.response().toByteArray()));
		}
	}

	private static void request(byte[] bytes) throws MalformedFrameException {
		Request request;
		try {
			request = CallCodec.decodeRequest(0, bytes).request();
		}
		catch (MalformedFrameException ex) {
			assertThat(ex.getMessage()).isNotBlank();
			return;
		}
		assertThat(CallCodec.decodeRequest(0, CallCodec.encode(request, null)).request()).isEqualTo(request);
	}

	private static void response(byte[] bytes) throws MalformedFrameException {
		Response response;
		try {
			response = CallCodec.decodeResponse(0, bytes).response();
		}
		catch (MalformedFrameException ex) {
			assertThat(ex.getMessage()).isNotBlank();
			return;
		}
		assertThat(CallCodec.decodeResponse(0, CallCodec.encode(response, null)).response()).isEqualTo(response);
	}

	static Stream<byte[]> seeds() {
		return FuzzSeeds.of(FuzzSeeds.calls());
	}

}
