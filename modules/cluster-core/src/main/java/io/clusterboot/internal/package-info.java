/**
 * The engine. Applications do not use it, and it may change at any time.
 */
@NullMarked
package io.clusterboot.internal;

import org.jspecify.annotations.NullMarked;
