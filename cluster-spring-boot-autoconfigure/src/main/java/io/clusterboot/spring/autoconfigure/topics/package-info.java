/**
 * Auto-configuration for topics.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.topics;

import org.jspecify.annotations.NullMarked;
