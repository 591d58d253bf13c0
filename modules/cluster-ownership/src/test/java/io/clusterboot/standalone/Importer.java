package io.clusterboot.standalone;

import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;

/** An example of {@code docs/reference/standalone.md}. */
interface Importer {

	void continueAfter(String checkpoint);

	void stop();

	/** Lets one member run an importer. */
	static void run(ClusterNode node, Importer importer) {
		node.ownership().claim("importer", new KeyOwner() {

			@Override
			public void onGranted(KeyClaim claim) {
				importer.continueAfter(claim.checkpoint());
			}

			@Override
			public void onRevoked(KeyClaim claim) {
				importer.stop();
			}

		});
	}

}
