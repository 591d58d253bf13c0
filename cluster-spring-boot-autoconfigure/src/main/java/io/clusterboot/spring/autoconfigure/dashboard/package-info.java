/**
 * Auto-configuration of the dashboard.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.dashboard;

import org.jspecify.annotations.NullMarked;
