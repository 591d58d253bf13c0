package io.clusterboot.spring.autoconfigure.diagnostics;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.support.SmartLifecycleRoleController;

/**
 * Fails the start of an application that has roles of Spring Integration, but lacks the
 * module that runs each role on one member. Their endpoints would run on each member, or
 * on none.
 */
record UnownedRolesCheck(ObjectProvider<SmartLifecycleRoleController> controller) implements SmartLifecycle {

	@Override
	public void start() {
		this.controller.ifAvailable((roles) -> {
			if (!roles.getRoles().isEmpty()) {
				throw new MissingModuleException(
						"Each role of Spring Integration (" + String.join(", ", roles.getRoles()) + ")",
						"cluster-integration",
						"set clusterboot.integration.enabled=false if the application elects the leaders of its roles in another way");
			}
		});
	}

	@Override
	public void stop() {
		// it never runs
	}

	@Override
	public boolean isRunning() {
		return false;
	}

	/** All endpoints have their roles by then, and no poller has started. */
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

}
