package io.clusterboot.internal.transport.grpc;

import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.testsupport.LeakGuard;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

/** Frames that gRPC has read but not delivered hold the read buffers of a connection. */
class UnreadFramesTests {

	/** More than the window of a link. */
	private static final int FRAMES = 100;

	@Test
	void areReleasedWhenTheDiallingNodeStopsAfterTheOtherSideHasClosed() {
		long before = networkThreads();
		stopWithUnreadFrames();
		NamedNode.await("the network threads have ended", () -> networkThreads() <= before);
		LeakGuard.check();
	}

	private static void stopWithUnreadFrames() {
		try (Peer accepting = Peer.plain(); Peer dialling = Peer.plain()) {
			long dialled = dialling.greet(accepting);
			long accepted = accepting.accept();
			for (int i = 1; i <= FRAMES; i++) {
				dialling.send(dialled, new Frame.GossipAck(i));
				accepting.send(accepted, new Frame.GossipAck(i));
			}
			accepting.transport.perform(new Output.Close(accepted, "done"));
			// An answer on the same connection arrives after the end of the link.
			dialling.call(accepting.address(), dialling.join(), Patience.MILLIS);
			long call = accepting.next(Input.CallReceived.class).call();
			accepting.transport.perform(new Output.Reply(call, new Response.Starting(accepting.id, 0)));
			dialling.next(Input.CallAnswered.class);
		}
	}

	private static long networkThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("cluster-net"))
			.count();
	}

}
