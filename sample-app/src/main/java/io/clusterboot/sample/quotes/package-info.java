/**
 * An exchange interface that the members with the role {@code pricing} serve.
 */
@NullMarked
package io.clusterboot.sample.quotes;

import org.jspecify.annotations.NullMarked;
