/**
 * Tells whether an application uses any feature, which decides whether its process keeps
 * running.
 */
@NullMarked
package io.clusterboot.internal.spring.usage;

