package io.clusterboot.internal.transport.grpc;

import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;

/**
 * Encodes and decodes the messages of links and calls without a network, for simulations
 * and tools. An instance belongs to one direction of one link, as a frame may refer to
 * the previous one.
 */
public final class WireFormat {

	private final FrameCodec codec = new FrameCodec();

	/**
	 * Writes the next frame of the link.
	 * @param frame the frame
	 * @return its bytes
	 */
	public byte[] encode(Frame frame) {
		return this.codec.encode(frame);
	}

	/**
	 * Reads the next frame of the link.
	 * @param bytes the bytes of {@link #encode}, in the same order
	 * @return the frame
	 * @throws IllegalArgumentException if a node would refuse the bytes
	 */
	public Frame decode(byte[] bytes) {
		return decode((message) -> this.codec.decode(FrameCodec.parse(message)), bytes);
	}

	/**
	 * Writes a request.
	 * @param request the request
	 * @return its bytes
	 */
	public static byte[] encode(Request request) {
		return CallCodec.encode(request, null);
	}

	/**
	 * Reads a request.
	 * @param bytes the bytes
	 * @return the request
	 * @throws IllegalArgumentException if a node would refuse the bytes
	 */
	public static Request decodeRequest(byte[] bytes) {
		return decode((message) -> CallCodec.decodeRequest(0, message).request(), bytes);
	}

	/**
	 * Writes a response.
	 * @param response the response
	 * @return its bytes
	 */
	public static byte[] encode(Response response) {
		return CallCodec.encode(response, null);
	}

	/**
	 * Reads a response.
	 * @param bytes the bytes
	 * @return the response
	 * @throws IllegalArgumentException if a node would refuse the bytes
	 */
	public static Response decodeResponse(byte[] bytes) {
		return decode((message) -> CallCodec.decodeResponse(0, message).response(), bytes);
	}

	private static <T> T decode(Decoder<T> decoder, byte[] bytes) {
		try {
			return decoder.decode(bytes);
		}
		catch (MalformedFrameException ex) {
			throw new IllegalArgumentException(ex.getMessage(), ex);
		}
	}

	@FunctionalInterface
	private interface Decoder<T> {

		T decode(byte[] bytes) throws MalformedFrameException;

	}

}
