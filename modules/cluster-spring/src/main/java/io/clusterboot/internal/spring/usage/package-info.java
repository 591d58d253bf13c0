/**
 * Tells whether the cluster can call into an application, which decides whether its
 * process keeps running.
 */
@NullMarked
package io.clusterboot.internal.spring.usage;

import org.jspecify.annotations.NullMarked;
