package io.clusterboot.internal.node;

import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.NotMemberException;
import io.clusterboot.internal.joining.Admission;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;

/**
 * The last phase of a node: rejects requests, closes links and completes pending
 * commands.
 *
 * @param address this node's address
 * @param output receives the outputs
 */
record TerminatedPhase(NodeAddress address, Consumer<Output> output) {

	void handle(Input input) {
		if (input instanceof Input.CallReceived received) {
			this.output.accept(new Output.Reply(received.call(), Admission.shuttingDown(this.address)));
		}
		else if (input instanceof Input.FrameReceived received) {
			this.output.accept(new Output.Close(received.link(), "this member has stopped"));
		}
		else if (input instanceof Input.Command command) {
			RuntimeException failure = (command instanceof Input.Leave) ? null
					: new NotMemberException("This node is no longer a member of a cluster");
			this.output.accept(new Output.Done(command.command(), failure));
		}
	}

}
