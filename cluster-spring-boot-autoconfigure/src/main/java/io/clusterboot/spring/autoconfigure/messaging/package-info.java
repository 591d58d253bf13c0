/**
 * Auto-configuration for messages between members: templates, listeners, routers and
 * exchange interfaces.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.messaging;

import org.jspecify.annotations.NullMarked;
