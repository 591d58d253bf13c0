package io.clusterboot.traffic;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.Transport;

/**
 * A {@link Transport} that measures how long probes take, from the request of this node
 * to send one until it receives the answer.
 */
final class ProbeTimingTransport implements Transport {

	private final Transport transport;

	/** The times at which unanswered probes were sent, in monotonic ns. */
	private final Map<Sent, Long> waiting = new ConcurrentHashMap<>();

	private final AtomicLong longest = new AtomicLong();

	ProbeTimingTransport(Transport transport) {
		this.transport = transport;
	}

	/**
	 * Returns the longest time since the last call, in microseconds; 0 if no probe was
	 * answered.
	 */
	long takeLongestMicros() {
		return this.longest.getAndSet(0) / 1000;
	}

	@Override
	public NodeAddress bind(NodeAddress advertised, String bindHost, int bindPort, Consumer<Input> inputs) {
		return this.transport.bind(advertised, bindHost, bindPort, (input) -> {
			if (input instanceof Input.FrameReceived received && received.frame() instanceof Frame.ProbeAck ack) {
				answered(new Sent(received.link(), ack.sequence()));
			}
			inputs.accept(input);
		});
	}

	private void answered(Sent probe) {
		Long start = this.waiting.remove(probe);
		if (start != null) {
			this.longest.accumulateAndGet(System.nanoTime() - start, Math::max);
		}
	}

	@Override
	public void perform(Output.Network output) {
		if (output instanceof Output.Send send && send.frame() instanceof Frame.Probe probe) {
			this.waiting.put(new Sent(send.link(), probe.sequence()), System.nanoTime());
		}
		this.transport.perform(output);
	}

	@Override
	public void handled(long link) {
		this.transport.handled(link);
	}

	@Override
	public void close() {
		this.transport.close();
	}

	private record Sent(long link, long sequence) {
	}

}
