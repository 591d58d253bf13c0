/**
 * The lighthouse, an application that is only a seed node.
 */
@NullMarked
package io.clusterboot.lighthouse;

import org.jspecify.annotations.NullMarked;
