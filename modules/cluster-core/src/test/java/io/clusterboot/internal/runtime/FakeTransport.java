package io.clusterboot.internal.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.Transport;

/**
 * A transport that records the outputs that it has to perform.
 */
public final class FakeTransport implements Transport {

	static final int PORT = 4711;

	final List<Output.Network> performed = new CopyOnWriteArrayList<>();

	final List<Long> handled = new CopyOnWriteArrayList<>();

	volatile boolean closed;

	private volatile Consumer<Input> inputs = (input) -> {
	};

	void receive(Input input) {
		this.inputs.accept(input);
	}

	@Override
	public NodeAddress bind(NodeAddress advertised, String bindHost, int bindPort, Consumer<Input> inputs) {
		this.inputs = inputs;
		return advertised.withPort((advertised.port() != 0) ? advertised.port() : PORT);
	}

	@Override
	public void perform(Output.Network output) {
		this.performed.add(output);
	}

	@Override
	public void handled(long link) {
		this.handled.add(link);
	}

	@Override
	public void close() {
		this.closed = true;
	}

}
