package io.clusterboot.internal.messaging;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.MessageCodec;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.TypedPayload;

/**
 * The codecs of a node. All nodes support {@code byte[]}, {@code String} and protobuf
 * messages.
 */
public final class Codecs {

	private final List<MessageCodec> codecs;

	private final Map<Type, MessageCodec> byType = new ConcurrentHashMap<>();

	/**
	 * Creates the codecs of a node.
	 * @param others codecs for other types; the first one that supports a type is used
	 */
	public Codecs(List<? extends MessageCodec> others) {
		List<MessageCodec> all = new ArrayList<>(
				List.of(new Bytes(), new Text(), new Protobuf(), new ArgumentsCodec()));
		all.addAll(others);
		this.codecs = List.copyOf(all);
	}

	/**
	 * Returns the codec of a type.
	 * @param type the type
	 * @return the first one that supports it
	 * @throws IllegalArgumentException if there is none
	 */
	public MessageCodec of(Type type) {
		MessageCodec known = this.byType.get(type);
		return (known != null) ? known : this.byType.computeIfAbsent(type, this::require);
	}

	/**
	 * Returns the codec of a type, if there is one.
	 * @param type the type
	 * @return the first one that supports it
	 */
	public Optional<MessageCodec> find(Type type) {
		return this.codecs.stream().filter((codec) -> codec.supports(type)).findFirst();
	}

	/** Returns the codec of a type for events and topics. */
	public MessageCodec checked(Type type) {
		MessageCodec codec = of(type);
		return (codec instanceof Checkable checkable) ? checkable.checked() : codec;
	}

	private MessageCodec require(Type type) {
		return find(type).orElseThrow(() -> noCodec(type));
	}

	private static IllegalArgumentException noCodec(Type type) {
		return new IllegalArgumentException(
				"No codec for " + type.getTypeName() + ": send byte[], String or a protobuf message, or add a codec");
	}

	/** Returns the name on the wire of a payload, which may be a {@link TypedPayload}. */
	static String nameOf(Object payload) {
		return MessageNames.of(((payload instanceof TypedPayload typed) ? typed.value() : payload).getClass());
	}

	/** Encodes a payload, which may be a {@link TypedPayload}. */
	byte[] encode(Object payload) {
		return (payload instanceof TypedPayload typed) ? encode(typed.value(), typed.type())
				: of(payload.getClass()).encode(payload);
	}

	private byte[] encode(Object value, Type declared) {
		// the name on the wire already tells which subclass of a sealed type it is
		Type type = GenericTypes.alternatives(declared)
			.stream()
			.filter((alternative) -> GenericTypes.erase(alternative).isInstance(value))
			.findFirst()
			.orElse(declared);
		return this.codecs.stream()
			.filter((codec) -> codec.supports(value.getClass()) || codec.supports(type))
			.findFirst()
			.orElseThrow(() -> noCodec(type))
			.encode(value, type);
	}

	/** Decodes a payload. Large arguments are copied straight from their frame. */
	Object decode(Envelope message, Type type) {
		return (type == Arguments.class) ? ArgumentsCodec.decode(message.content())
				: of(type).decode(message.payload(), type);
	}

	/**
	 * Decodes an answer. A codec that cannot read a sealed type gets the permitted
	 * subclass that has the name of the answer.
	 */
	Object decodeAnswer(Envelope answer, Type type) {
		try {
			return decode(answer, type);
		}
		catch (RuntimeException ex) {
			List<Type> named = GenericTypes.alternatives(type)
				.stream()
				.filter((alternative) -> !alternative.equals(type)
						&& MessageNames.of(alternative).equals(answer.type()))
				.toList();
			if (named.isEmpty()) {
				throw ex;
			}
			if (named.size() > 1) {
				throw new IllegalArgumentException(
						named + " have the same name on the wire: give them different ones with @MessageName", ex);
			}
			return decode(answer, named.get(0));
		}
	}

	/** A codec that can check whether a payload arrives unchanged. */
	public interface Checkable extends MessageCodec {

		/** Returns a view that refuses to encode a payload that would change. */
		MessageCodec checked();

	}

	/** Bytes as they are. */
	private static final class Bytes implements MessageCodec {

		@Override
		public boolean supports(Type type) {
			return type == byte[].class;
		}

		@Override
		public byte[] encode(Object payload) {
			return (byte[]) payload;
		}

		@Override
		public Object decode(byte[] bytes, Type type) {
			return bytes;
		}

	}

	/** Text as UTF-8. */
	private static final class Text implements MessageCodec {

		@Override
		public boolean supports(Type type) {
			return type == String.class;
		}

		@Override
		public byte[] encode(Object payload) {
			return ((String) payload).getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public Object decode(byte[] bytes, Type type) {
			try {
				return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
			}
			catch (CharacterCodingException ex) {
				throw new IllegalArgumentException("Not UTF-8", ex);
			}
		}

	}

	/** Protobuf messages in their own format. */
	private static final class Protobuf implements MessageCodec {

		private final ClassValue<Parser<?>> parsers = new ClassValue<>() {

			@Override
			protected Parser<?> computeValue(Class<?> type) {
				try {
					MethodHandle parser = MethodHandles.publicLookup()
						.findStatic(type, "parser", MethodType.methodType(Parser.class));
					return (Parser<?>) parser.invoke();
				}
				catch (Throwable ex) {
					throw new IllegalArgumentException(type.getName() + " is not a generated protobuf message", ex);
				}
			}

		};

		@Override
		public boolean supports(Type type) {
			return type instanceof Class<?> message && MessageLite.class.isAssignableFrom(message);
		}

		@Override
		public byte[] encode(Object payload) {
			return ((MessageLite) payload).toByteArray();
		}

		@Override
		public Object decode(byte[] bytes, Type type) {
			try {
				return this.parsers.get((Class<?>) type).parseFrom(bytes);
			}
			catch (InvalidProtocolBufferException ex) {
				throw new IllegalArgumentException("Not a " + type.getTypeName(), ex);
			}
		}

	}

}
