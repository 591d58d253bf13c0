package io.clusterboot.spring.autoconfigure.metrics;

import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * {@link MeterBinder} for the singletons and locks of this node.
 */
final class ClusterOwnershipMetrics implements MeterBinder {

	private final DefaultOwnership ownership;

	private final DefaultClusterLocks locks;

	ClusterOwnershipMetrics(DefaultOwnership ownership, DefaultClusterLocks locks) {
		this.ownership = ownership;
		this.locks = locks;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("clusterboot.singletons", this.ownership, (singletons) -> singletons.owned().size())
			.description("Singletons that this member runs")
			.baseUnit("singletons")
			.register(registry);
		Gauge.builder("clusterboot.locks.held", this.locks, DefaultClusterLocks::held)
			.description("Locks that this member holds")
			.baseUnit("locks")
			.register(registry);
		FunctionTimer
			.builder("clusterboot.locks.wait", this.locks, DefaultClusterLocks::attempts,
					DefaultClusterLocks::waitNanos, TimeUnit.NANOSECONDS)
			.description("Time that threads of this member wait for locks")
			.register(registry);
	}

}
