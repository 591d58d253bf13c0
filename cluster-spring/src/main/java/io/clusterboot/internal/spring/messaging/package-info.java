/**
 * Listeners, services and their clients, and routers.
 * <p>
 * {@code Signature} reads the types of a method. {@code ListenerMethod} and
 * {@code ServiceMethod} turn messages into its arguments, and {@code MessageReceiver}
 * finds the instance to invoke. To support another return type, add a
 * {@code ReturnTypeAdapter}.
 */
@NullMarked
package io.clusterboot.internal.spring.messaging;

import org.jspecify.annotations.NullMarked;
