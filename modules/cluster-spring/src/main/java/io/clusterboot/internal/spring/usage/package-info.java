/**
 * Tells whether an application uses any feature, which decides whether its process keeps
 * running and whether a shutdown waits for its tasks.
 */
@NullMarked
package io.clusterboot.internal.spring.usage;

import org.jspecify.annotations.NullMarked;
