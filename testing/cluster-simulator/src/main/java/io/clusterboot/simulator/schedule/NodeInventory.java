package io.clusterboot.simulator.schedule;

import java.util.List;

/**
 * The nodes from which a {@link Selector} selects, in their present state. Nodes are
 * numbered from 0.
 */
public interface NodeInventory {

	/**
	 * Returns the number of nodes, running or not.
	 * @return at least 1
	 */
	int size();

	/**
	 * Returns whether the process of a node runs.
	 * @param node the number of the node
	 * @return true if it runs, even if it is paused
	 */
	boolean isRunning(int node);

	/**
	 * Returns the seed nodes.
	 * @return their numbers
	 */
	List<Integer> seeds();

	/**
	 * Returns the leader, as seen by the running node with the lowest number.
	 * @return the number of the leader, or an empty list
	 */
	List<Integer> leader();

	/**
	 * Returns the nodes of a group of the schedule.
	 * @param name the name of the group
	 * @return their numbers
	 */
	List<Integer> group(String name);

}
