/**
 * Tells events and caches which reactive transaction the current code belongs to.
 */
@NullMarked
package io.clusterboot.internal.spring.transactions;

import org.jspecify.annotations.NullMarked;
