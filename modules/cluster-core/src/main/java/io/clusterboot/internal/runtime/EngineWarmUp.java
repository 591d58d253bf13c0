package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.clusterboot.BindFailedException;
import io.clusterboot.ClusterEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.node.MembershipProtocol;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.settings.ClusterSettings;
import org.slf4j.helpers.NOPLogger;

/**
 * Warms up the engine: forms a cluster of two nodes on loopback, or opens one node, and
 * closes it again. This loads the classes of the engine and its network in advance, which
 * takes most of the time of a first join. The nodes do not contact other nodes and do not
 * write to the log.
 */
public final class EngineWarmUp {

	private static final NodeAddress ANY_PORT = new NodeAddress("127.0.0.1", 0);

	private final Supplier<? extends Transport> transports;

	/**
	 * Creates a warm-up.
	 * @param transports creates a transport for each of the two nodes
	 */
	public EngineWarmUp(Supplier<? extends Transport> transports) {
		this.transports = transports;
	}

	/**
	 * Forms a cluster of two and closes it. If that fails, as without a loopback
	 * interface, the application only starts more slowly.
	 * @param most the maximum time to join
	 * @return whether the cluster was formed
	 * @throws InterruptedException if the thread was interrupted
	 */
	public boolean formCluster(Duration most) throws InterruptedException {
		try (ClusterRuntime first = node(List.of())) {
			NodeAddress seed = first.bind();
			first.join();
			try (ClusterRuntime second = node(List.of(seed))) {
				CompletableFuture<Void> bothUp = new CompletableFuture<>();
				second.observe((event) -> {
					if (areUp(event)) {
						bothUp.complete(null);
					}
				});
				second.join();
				bothUp.get(most.toMillis(), TimeUnit.MILLISECONDS);
			}
			return true;
		}
		catch (TimeoutException | ExecutionException | BindFailedException ex) {
			Loggers.MEMBERSHIP.debug("The warm-up cluster could not be formed", ex);
			return false;
		}
	}

	/**
	 * Opens a node and closes it, for an application without seed nodes.
	 * @return whether the node was opened
	 */
	public boolean openNode() {
		try (ClusterRuntime node = node(List.of())) {
			node.bind();
			return true;
		}
		catch (BindFailedException ex) {
			Loggers.MEMBERSHIP.debug("The warm-up node could not be opened", ex);
			return false;
		}
	}

	private ClusterRuntime node(List<NodeAddress> seeds) {
		ClusterSettings settings = ClusterSettings.builder().name("warm-up").address(ANY_PORT).seedNodes(seeds).build();
		return new ClusterRuntime(settings, this.transports.get(), null, null, MembershipProtocol::new,
				NOPLogger.NOP_LOGGER);
	}

	private static boolean areUp(ClusterEvent event) {
		return event.state().members().size() == 2
				&& event.state().members().stream().allMatch((member) -> member.status().isFullMember());
	}

}
