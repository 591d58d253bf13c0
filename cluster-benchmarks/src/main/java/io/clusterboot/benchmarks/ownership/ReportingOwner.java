package io.clusterboot.benchmarks.ownership;

import io.clusterboot.benchmarks.ownership.SingletonMember.Event;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;

/**
 * The owner of a singleton that only reports when its work starts and ends.
 */
final class ReportingOwner implements KeyOwner {

	@Override
	public void onGranted(KeyClaim claim) {
		SingletonMember.report(Event.STARTED);
	}

	@Override
	public void onRevoked(KeyClaim claim) {
		SingletonMember.report(Event.STOPPED);
	}

}
