/**
 * Gathers the answers of all members for a web request.
 */
@NullMarked
package io.clusterboot.sample.page;

import org.jspecify.annotations.NullMarked;
