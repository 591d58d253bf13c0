/**
 * Auto-configuration for Spring Integration.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.integration;

import org.jspecify.annotations.NullMarked;
