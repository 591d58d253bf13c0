/**
 * Listeners, services and their clients, and routers.
 */
@NullMarked
package io.clusterboot.internal.spring.messaging;

import org.jspecify.annotations.NullMarked;
