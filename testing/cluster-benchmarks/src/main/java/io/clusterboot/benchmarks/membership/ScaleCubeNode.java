package io.clusterboot.benchmarks.membership;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.transport.netty.tcp.TcpTransportFactory;

/**
 * A node of ScaleCube with the default settings, over TCP. ScaleCube publishes no
 * suspicion, so a member that fails to answer is available until it is removed.
 */
final class ScaleCubeNode implements Node {

	/**
	 * Whether each other member is available, by address. It follows the events, because
	 * the list of ScaleCube is not thread-safe.
	 */
	private final Map<String, Boolean> others = new ConcurrentHashMap<>();

	private final AtomicLong alarms = new AtomicLong();

	private final Cluster cluster;

	ScaleCubeNode(int port, int seedPort) {
		this.cluster = new ClusterImpl(ClusterConfig.defaultConfig().externalHost(HOST))
			.membership((membership) -> membership.seedMembers(address(seedPort)))
			.transport((transport) -> transport.port(port))
			.transportFactory(TcpTransportFactory::new)
			.handler((self) -> new ClusterMessageHandler() {
				@Override
				public void onMembershipEvent(MembershipEvent event) {
					onEvent(event);
				}
			})
			.startAwait();
	}

	private void onEvent(MembershipEvent event) {
		String address = event.member().address();
		if (event.isAdded() || event.isLeaving()) {
			this.others.put(address, event.isAdded());
		}
		else if (event.isRemoved() && Boolean.TRUE.equals(this.others.remove(address))) {
			this.alarms.incrementAndGet();
		}
	}

	private static String address(int port) {
		return HOST + ":" + port;
	}

	@Override
	public int available() {
		return 1 + (int) this.others.values().stream().filter(Boolean::booleanValue).count();
	}

	@Override
	public boolean isAvailable(int port) {
		return this.others.getOrDefault(address(port), false);
	}

	@Override
	public boolean lists(int port) {
		return this.others.containsKey(address(port));
	}

	@Override
	public long alarms() {
		return this.alarms.get();
	}

	@Override
	public void leave() {
		close();
	}

	@Override
	public void close() {
		this.cluster.shutdown();
		this.cluster.onShutdown().block();
	}

}
