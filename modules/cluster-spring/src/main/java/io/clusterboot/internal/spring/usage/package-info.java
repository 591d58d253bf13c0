/**
 * Tells whether the cluster can call into an application, which decides whether its
 * process keeps running, and whether it may use the locks later, for which Reactor has to
 * be prepared.
 */
@NullMarked
package io.clusterboot.internal.spring.usage;

import org.jspecify.annotations.NullMarked;
