/**
 * Auto-configuration for the replica report.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.report;

import org.jspecify.annotations.NullMarked;
