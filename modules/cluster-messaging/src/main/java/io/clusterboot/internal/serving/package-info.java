/**
 * Decides which members receive calls, for routers and for discovery alike.
 */
@NullMarked
package io.clusterboot.internal.serving;

import org.jspecify.annotations.NullMarked;
