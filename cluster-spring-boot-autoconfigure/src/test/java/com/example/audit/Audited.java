package com.example.audit;

import io.clusterboot.spring.ClusterWide;

/**
 * Events that only a search of their package finds.
 */
public interface Audited {

	@ClusterWide
	record Login(String user) implements Audited {
	}

	@ClusterWide
	interface Shared extends Audited {

	}

	record Logout(String user) implements Shared {
	}

	record Read(String user) implements Audited {
	}

}
