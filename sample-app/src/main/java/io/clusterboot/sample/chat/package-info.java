/**
 * A chat between the browsers of all members, with a topic and server-sent events.
 */
@NullMarked
package io.clusterboot.sample.chat;

import org.jspecify.annotations.NullMarked;
