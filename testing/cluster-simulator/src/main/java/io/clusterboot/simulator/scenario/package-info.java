/**
 * The named scenarios. Their YAML files are in {@code src/main/resources/scenarios}.
 */
@NullMarked
package io.clusterboot.simulator.scenario;

import org.jspecify.annotations.NullMarked;
