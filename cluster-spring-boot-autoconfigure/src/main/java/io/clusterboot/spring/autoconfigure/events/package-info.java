/**
 * Auto-configuration for events that reach all members.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.events;

import org.jspecify.annotations.NullMarked;
