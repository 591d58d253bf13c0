package io.clusterboot.internal.transport.grpc;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;

/**
 * A process that a test kills. It accepts every link, and dials the port that is passed
 * as its argument.
 */
public final class KilledProgram {

	private KilledProgram() {
	}

	/**
	 * Runs until it is killed.
	 * @param arguments a port to dial
	 */
	public static void main(String[] arguments) {
		Peer peer = Peer.plain();
		Peer target = Peer.plain();
		NodeAddress address = new NodeAddress("127.0.0.1", Integer.parseInt(arguments[0]));
		peer.transport.perform(new Output.Dial(1, address));
		peer.send(1, peer.hello(target.id));
		System.out.println(peer.address().port());
		while (true) {
			Input.FrameReceived received = peer.next(Input.FrameReceived.class);
			if (received.frame() instanceof Frame.Hello) {
				peer.send(received.link(), new Frame.Accepted(peer.id));
			}
		}
	}

}
