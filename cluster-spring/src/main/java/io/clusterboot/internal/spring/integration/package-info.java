/**
 * Locks and roles for Spring Integration.
 */
@NullMarked
package io.clusterboot.internal.spring.integration;

import org.jspecify.annotations.NullMarked;
