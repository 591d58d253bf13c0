package io.clusterboot.internal.entities;

import io.clusterboot.internal.health.Problem;

/** The kinds of problems that only a host of entities has. */
public enum EntityProblem implements Problem.Kind {

	/** The stored deadlines of a type of entities cannot be read. */
	UNREAD_DEADLINES,

	/** The list of the entities that are always on cannot be read. */
	UNREAD_IDS

}
