package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.messaging.MessageObserver;
import org.jspecify.annotations.Nullable;

/** Creates the entities of a member, and gives them their place in its shutdown. */
public final class MemberEntities {

	private MemberEntities() {
	}

	/**
	 * Creates the entities. Those with schedules move together with the jobs, the others
	 * in the stage {@link ShutdownStage#SAVING}, and the last ones end in the stage
	 * {@link ShutdownStage#ENTITIES}. Close them before the services.
	 */
	public static EntityRuntime create(OwnershipServices services, EntitySettings settings, Executor executor,
			@Nullable MessageObserver observer) {
		EntityRuntime entities = EntityRuntime.clustered(services.cluster(), services.messenger(), services.runtime(),
				services.ownership()::owners, settings, executor, observer);
		NodeServices node = services.shutdown().node();
		Duration timeout = services.shutdown().timeout();
		services.onOffer(entities::handOverScheduled);
		node.onShutdown(ShutdownStage.WORK, () -> {
			if (!services.hasOffered()) {
				// to wait for the runs here would delay the saving of all other entities
				CompletableFuture<Void> unused = entities.stopRuns();
			}
			entities.handOverScheduled();
			return CompletableFuture.completedFuture(null);
		});
		// the other half remains for the last calls and the passivation
		node.onShutdown(ShutdownStage.SAVING, () -> entities.retire(timeout.dividedBy(2)),
				(failure) -> entities.onRetiringLate(timeout));
		node.onShutdown(ShutdownStage.ENTITIES, () -> entities.drain(timeout.dividedBy(2)),
				(failure) -> entities.abort(timeout));
		return entities;
	}

}
