package io.clusterboot.messaging;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes a {@link MessageHandler} to register: its name, the types of payload that it
 * accepts, and how it runs.
 * <p>
 * A Spring application usually declares a handler with {@code @ClusterListener} instead.
 *
 * @param name the name, the same on all members that have the handler: 1 to 255
 * characters. Names that begin with {@code clusterboot.} are reserved
 * @param types the payload types that the handler accepts, by their names on the wire
 * @param concurrency how many messages are handled at the same time; with 1, messages are
 * handled in the order of their arrival
 * @param onEventLoop whether the handler runs on the event-loop thread, which is fastest.
 * Use this only for code that never blocks and takes a few microseconds
 * @param handler handles the messages
 */
public record HandlerRegistration(String name, Map<String, Type> types, int concurrency, boolean onEventLoop,
		MessageHandler handler) {

	/**
	 * Checks the values.
	 * @throws IllegalArgumentException if a value is out of range
	 */
	public HandlerRegistration {
		if (name.isBlank() || name.length() > 255) {
			throw new IllegalArgumentException("A handler's name must have between 1 and 255 characters");
		}
		if (types.isEmpty()) {
			throw new IllegalArgumentException("Handler '" + name + "' accepts no type of payload");
		}
		if (concurrency < 1) {
			throw new IllegalArgumentException("The concurrency of handler '" + name + "' must be at least 1");
		}
		types = Map.copyOf(types);
	}

	/**
	 * Creates the registration of a handler that handles one message at a time.
	 * @param name the name that senders use
	 * @param handler handles the messages
	 * @param types the payload types that the handler accepts, at least one
	 * @return the registration
	 * @throws IllegalArgumentException if two types have the same name on the wire
	 */
	public static HandlerRegistration of(String name, MessageHandler handler, Type... types) {
		Map<String, Type> byAlias = new TreeMap<>();
		for (Type type : types) {
			Type other = byAlias.put(MessageNames.of(type), type);
			if (other != null && !other.equals(type)) {
				throw new IllegalArgumentException(
						"Handler '" + name + "' accepts " + other.getTypeName() + " and " + type.getTypeName()
								+ ", which have the same name on the wire: give one of them another one with"
								+ " @MessageName");
			}
		}
		return new HandlerRegistration(name, byAlias, 1, false, handler);
	}

	/**
	 * Returns the same registration with another concurrency.
	 * @param concurrency how many messages are handled at the same time
	 * @return the registration
	 */
	public HandlerRegistration withConcurrency(int concurrency) {
		return new HandlerRegistration(this.name, this.types, concurrency, this.onEventLoop, this.handler);
	}

	/**
	 * Returns the same registration, but for a handler that runs on the event-loop
	 * thread.
	 * @return the registration
	 */
	public HandlerRegistration runningOnEventLoop() {
		return new HandlerRegistration(this.name, this.types, this.concurrency, true, this.handler);
	}

}
