package io.clusterboot.internal.transport.grpc;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.NodeMonitors;
import io.clusterboot.testsupport.Patience;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that transports share threads and release threads and connections.
 */
class ResourceTests {

	@Test
	@Tag("slow")
	@Tag("patient")
	void transportsShareThreadsThatEndWithTheLastTransport() throws InterruptedException {
		List<Peer> peers = new ArrayList<>();
		try {
			for (int i = 0; i < 20; i++) {
				peers.add(Peer.plain());
			}
			for (int i = 1; i < 20; i++) {
				peers.get(i).greet(peers.get(0));
				peers.get(0).accept();
				peers.get(i).next(Input.FrameReceived.class);
			}
			assertThat(networkThreads()).isLessThanOrEqualTo(Math.max(8, Runtime.getRuntime().availableProcessors()));
		}
		finally {
			peers.forEach(Peer::close);
		}
		awaitThreads(0);
	}

	@Test
	void aStreamMayBeUsedAfterItsEventLoopHasEnded() {
		EventLoop loop = new DefaultEventLoop();
		loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
		PeerStream.Side side = (PeerStream.Side) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { PeerStream.Side.class }, (proxy, method, arguments) -> loop);
		List<Input> inputs = new ArrayList<>();
		GrpcLink link = new GrpcLink(side, 1, inputs::add, new NodeMonitors(), (ended) -> {
		});
		assertThatNoException().isThrownBy(() -> link.close("late"));
		assertThat(inputs).isEmpty();
	}

	@Test
	@Tag("slow")
	void anIdleConnectionIsClosed() throws Exception {
		try (Peer server = Peer.plain();
				Peer client = Peer.plain();
				BreakableProxy proxy = new BreakableProxy(server.address().port())) {
			client.call(new NodeAddress("127.0.0.1", proxy.port()), client.join(), 5000);
			Input.CallReceived call = server.next(Input.CallReceived.class);
			server.transport.perform(new Output.Reply(call.call(), new Response.Starting(server.id, 0)));
			client.next(Input.CallAnswered.class);
			proxy.awaitEnd();
		}
	}

	private static long networkThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("cluster-net"))
			.count();
	}

	private static void awaitThreads(long count) throws InterruptedException {
		long deadline = System.nanoTime() + Patience.LIMIT.toNanos();
		while (networkThreads() > count) {
			assertThat(System.nanoTime()).as("network threads are left over").isLessThan(deadline);
			Thread.sleep(10);
		}
	}

}
