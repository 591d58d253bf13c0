package io.clusterboot.simulator.schedule;

import java.util.Map;

/**
 * Something that a schedule does to nodes or to the network between them.
 */
public sealed interface Fault permits NodeFault, NetworkFault {

	/**
	 * Returns the nodes that are affected.
	 * @return the selector
	 */
	Selector nodes();

	/**
	 * Returns the name of the fault in a schedule, by default that of its record.
	 * @return the field that holds the selector, such as {@code crash}
	 */
	default String kind() {
		return FieldReader.nameOf(getClass());
	}

	/**
	 * Returns the other fields.
	 * @return the text by field, without default values
	 */
	Map<String, String> details();

	/**
	 * Returns whether the fault lasts for a while, and so accepts a duration.
	 * @return false if it happens at one moment
	 */
	boolean lasts();

	/**
	 * Returns the same fault for other nodes.
	 * @param nodes the affected nodes
	 * @return the fault
	 */
	default Fault on(Selector nodes) {
		return FaultFormat.withNodes(this, nodes);
	}

}
