/**
 * Auto-configuration for rate limits with Bucket4j.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.bucket4j;

import org.jspecify.annotations.NullMarked;
