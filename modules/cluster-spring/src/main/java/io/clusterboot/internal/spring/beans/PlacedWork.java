package io.clusterboot.internal.spring.beans;

/**
 * Collects the work that runs on some members only, for the warnings about the quorum and
 * about roles. An application has this bean unless its cluster is disabled.
 */
public interface PlacedWork {

	/** Adds a type of entities, and the role of its hosts, which may be empty. */
	void addEntityType(String name, String role);

}
