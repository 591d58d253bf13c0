package io.clusterboot.simulator.schedule;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Settings that apply only to some nodes.
 *
 * @param nodes the nodes
 * @param seedNodes the seed nodes, or null to use those of the schedule
 * @param settings the properties
 */
public record NodeSettings(Selector nodes, @Nullable Selector seedNodes, Map<String, String> settings) {

	/**
	 * Creates the settings.
	 */
	public NodeSettings {
		settings = Map.copyOf(settings);
	}

}
