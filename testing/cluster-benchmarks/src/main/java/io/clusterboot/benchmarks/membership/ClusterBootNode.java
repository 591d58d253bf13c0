package io.clusterboot.benchmarks.membership;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.settings.ClusterSettings;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * A node of Cluster Boot with the default settings.
 */
final class ClusterBootNode implements Node {

	private final Cluster cluster;

	private final Listener listener;

	private final Runnable stop;

	private ClusterBootNode(Cluster cluster, Listener listener, Runnable stop) {
		this.cluster = cluster;
		this.listener = listener;
		this.stop = stop;
	}

	/** Starts a node like those of the peers, without Spring and TLS. */
	static Node start(int port, int seedPort) {
		ClusterSettings settings = ClusterSettings.builder()
			.address(new NodeAddress(HOST, port))
			.seedNodes(List.of(new NodeAddress(HOST, seedPort)))
			.build();
		ClusterRuntime runtime = new ClusterRuntime(settings, new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		}));
		Listener listener = new Listener();
		runtime.subscribe((event) -> {
			if (event instanceof MemberUnreachableEvent unreachable) {
				listener.onUnreachable(unreachable);
			}
		});
		runtime.join();
		return new ClusterBootNode(runtime, listener, runtime::close);
	}

	/** Starts a Spring Boot application with the starter, a listener and TLS. */
	static Node startApplication(int port, int seedPort, String secret) {
		ConfigurableApplicationContext context = Members.application(Listener.class)
			.run("--spring.application.name=membership", "--clusterboot.port=" + port,
					"--clusterboot.seed-nodes=" + HOST + ":" + seedPort, "--clusterboot.security.secret=" + secret);
		return new ClusterBootNode(context.getBean(Cluster.class), context.getBean(Listener.class), context::close);
	}

	@Override
	public int available() {
		return (int) this.cluster.state().members().stream().filter(ClusterBootNode::isUp).count();
	}

	@Override
	public boolean isAvailable(int port) {
		return this.cluster.state().member(new NodeAddress(HOST, port)).filter(ClusterBootNode::isUp).isPresent();
	}

	private static boolean isUp(Member member) {
		return member.status() == MemberStatus.UP && member.reachable();
	}

	@Override
	public boolean lists(int port) {
		return this.cluster.state().member(new NodeAddress(HOST, port)).isPresent();
	}

	@Override
	public long alarms() {
		return this.listener.alarms.get();
	}

	@Override
	public void leave() {
		this.cluster.leave().join();
	}

	@Override
	public void close() {
		this.stop.run();
	}

	static class Listener {

		private final AtomicLong alarms = new AtomicLong();

		@EventListener
		void onUnreachable(MemberUnreachableEvent event) {
			this.alarms.incrementAndGet();
		}

	}

}
