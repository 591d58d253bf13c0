package io.clusterboot.internal.spring.ports;

import java.util.Map;

/**
 * A bean that describes a server of the application in the metadata of this node.
 */
public interface ServerPublisher {

	/** Returns the published entries, which the state shows only after the join. */
	Map<String, String> entries();

}
