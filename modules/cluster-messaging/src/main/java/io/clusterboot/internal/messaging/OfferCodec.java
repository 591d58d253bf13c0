package io.clusterboot.internal.messaging;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.clusterboot.internal.Limits;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.offers.Offers.Listed;

/**
 * A list of offers on the wire: the kind, the name and the detail of each, as UTF-8 after
 * its length. A list may exceed the largest payload, so it travels in pages.
 */
final class OfferCodec {

	private static final int HEADER_BYTES = Offers.DIGEST_LENGTH + Integer.BYTES;

	private OfferCodec() {
	}

	static byte[] encode(OfferList list) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		for (Offer offer : list.all()) {
			for (String text : List.of(offer.kind().name(), offer.name(), offer.detail())) {
				byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
				bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(utf8.length).array());
				bytes.writeBytes(utf8);
			}
		}
		return bytes.toByteArray();
	}

	/** Skips the kinds of later builds. Throws if the bytes are malformed. */
	static OfferList decode(byte[] encoded) {
		ByteBuffer bytes = ByteBuffer.wrap(encoded);
		List<Offer> offers = new ArrayList<>();
		while (bytes.hasRemaining()) {
			String kind = text(bytes, bytes.getInt());
			String name = text(bytes, bytes.getInt());
			String detail = text(bytes, bytes.getInt());
			Stream.of(Kind.values())
				.filter((known) -> known.name().equals(kind))
				.forEach((known) -> offers.add(new Offer(known, name, detail)));
		}
		return new OfferList(offers);
	}

	private static String text(ByteBuffer bytes, int length) {
		String text = StandardCharsets.UTF_8.decode(bytes.slice(bytes.position(), length)).toString();
		bytes.position(bytes.position() + length);
		return text;
	}

	/** Returns the request for the page at an offset. */
	static byte[] request(int offset, int maxBytes) {
		return ByteBuffer.allocate(2 * Integer.BYTES).putInt(offset).putInt(maxBytes).array();
	}

	/**
	 * Answers a request with the digest, the size of the whole list, and a part of it.
	 */
	static byte[] page(byte[] request, String digest, byte[] list, int maxBytes) {
		ByteBuffer wanted = ByteBuffer.wrap(request);
		int offset = Math.min(wanted.getInt(), list.length);
		int length = Math.min(list.length - offset, Math.min(wanted.getInt(), maxBytes) - HEADER_BYTES);
		return ByteBuffer.allocate(HEADER_BYTES + length)
			.put(digest.getBytes(StandardCharsets.UTF_8))
			.putInt(list.length)
			.put(list, offset, length)
			.array();
	}

	/** Puts the pages of one list together. */
	static final class Pages {

		private final ByteArrayOutputStream received = new ByteArrayOutputStream();

		private String digest = "";

		int offset() {
			return this.received.size();
		}

		/**
		 * Adds the next page, and begins anew if the list has changed. Throws if the page
		 * is malformed.
		 * @return the list; empty while pages are missing
		 */
		Optional<Listed> add(byte[] page) {
			ByteBuffer bytes = ByteBuffer.wrap(page);
			String digest = text(bytes, Offers.DIGEST_LENGTH);
			int size = bytes.getInt();
			if (offset() > 0 && !digest.equals(this.digest)) {
				this.received.reset();
				return Optional.empty();
			}
			if (size > Limits.WELCOME_BYTES || (size > offset() && !bytes.hasRemaining())) {
				throw new IllegalArgumentException("a page of " + bytes.remaining() + " bytes belongs to a list of "
						+ size + ", and up to " + Limits.WELCOME_BYTES + " are allowed");
			}
			this.digest = digest;
			this.received.write(page, HEADER_BYTES, bytes.remaining());
			return (offset() < size) ? Optional.empty()
					: Optional.of(new Listed(digest, decode(this.received.toByteArray())));
		}

	}

}
