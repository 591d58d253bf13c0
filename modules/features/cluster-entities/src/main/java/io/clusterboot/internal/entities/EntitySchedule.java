package io.clusterboot.internal.entities;

import io.clusterboot.internal.entities.protocol.RunRule;

/** A scheduled method of the entities that are always on. */
public interface EntitySchedule {

	RunRule rule();

	void run(Object entity) throws Exception;

}
