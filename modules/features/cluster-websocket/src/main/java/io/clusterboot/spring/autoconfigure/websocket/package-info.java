/**
 * Auto-configuration for STOMP messages that reach all members.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.websocket;

import org.jspecify.annotations.NullMarked;
