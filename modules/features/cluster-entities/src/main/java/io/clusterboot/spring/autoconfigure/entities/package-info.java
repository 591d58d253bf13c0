/**
 * Auto-configuration for entities.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.entities;

import org.jspecify.annotations.NullMarked;
