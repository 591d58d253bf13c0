package io.clusterboot.simulator.cluster;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.grpc.WireFormat;
import io.clusterboot.simulator.cluster.NetworkConditions.Acceptance;
import org.jspecify.annotations.Nullable;

/**
 * Transports calls and their responses. Some requests arrive twice, as after a retry.
 */
final class Calls {

	private final SimulatedCluster cluster;

	private final NetworkConditions conditions;

	private final Channels channels;

	private final TrafficMeter traffic;

	private final Map<Long, Pending> pending = new LinkedHashMap<>();

	/** The calls whose connection was accepted. */
	private final Map<Long, Channels.Use> uses = new HashMap<>();

	private long number = 1;

	Calls(SimulatedCluster cluster, NetworkConditions conditions, Channels channels, TrafficMeter traffic) {
		this.cluster = cluster;
		this.conditions = conditions;
		this.channels = channels;
		this.traffic = traffic;
	}

	void call(SimulatedNode caller, Output.Call call, boolean twice) {
		SimulatedNode target = this.cluster.at(call.address());
		long id = this.number++;
		this.pending.put(id, new Pending(caller, caller.process(), call.call()));
		this.cluster.after(call.timeoutMillis(),
				() -> fail(id, this.uses.containsKey(id) ? Disconnect.SLOW : Disconnect.UNREACHABLE));
		if (target == null) {
			fail(id, Disconnect.UNREACHABLE);
			return;
		}
		transmit(caller, target, () -> connect(id, caller, target, call, twice));
	}

	/**
	 * Transports one segment. It is lost if the network is cut when it leaves or arrives.
	 */
	private void transmit(SimulatedNode from, SimulatedNode to, Runnable arrival) {
		if (!this.conditions.isBroken(from, to)) {
			this.cluster.after(this.conditions.delay(from, to), () -> {
				if (!this.conditions.isBroken(from, to)) {
					arrival.run();
				}
			});
		}
	}

	/**
	 * Opens a connection to the target. The caller then sends its request, unless it has
	 * given up or terminated.
	 */
	private void connect(long id, SimulatedNode caller, SimulatedNode target, Output.Call call, boolean twice) {
		Acceptance acceptance = this.conditions.acceptance(caller, target);
		long process = target.process();
		transmit(target, caller, () -> {
			if (acceptance == Acceptance.REFUSED) {
				fail(id, Disconnect.REFUSED);
			}
			else if (acceptance == Acceptance.CLOSED) {
				fail(id, Disconnect.RESET);
			}
			else if (acceptance == Acceptance.HELD && this.pending.containsKey(id)) {
				this.uses.put(id, Channels.Use.NONE);
			}
			else if (acceptance == Acceptance.ACCEPTED && this.pending.containsKey(id)) {
				this.uses.put(id, this.channels.acquire(caller, target, () -> {
					if (this.pending.containsKey(id)) {
						send(id, caller, target, process, call);
						if (twice) {
							send(this.number++, caller, target, process, call);
						}
					}
				}, () -> fail(id, Disconnect.RESET)));
			}
		});
	}

	/** Ends a call; null if it has ended already. */
	private @Nullable Pending end(long id) {
		Channels.Use use = this.uses.remove(id);
		if (use != null) {
			use.release(false);
		}
		return this.pending.remove(id);
	}

	private void send(long id, SimulatedNode caller, SimulatedNode target, long process, Output.Call call) {
		Request received = transcode(call.request());
		transmit(caller, target, () -> {
			if (target.isRunning() && target.process() == process && !this.conditions.isRefused(caller, target)) {
				target.receive(new Input.CallReceived(id, received, call.mark()));
			}
			else {
				transmit(target, caller, () -> fail(id, Disconnect.RESET));
			}
		});
	}

	private void fail(long id, Disconnect reason) {
		Pending call = end(id);
		if (call != null && call.isWaiting()) {
			call.caller.receive(new Input.CallFailed(call.number, reason, reason.name()));
		}
	}

	/** Returns the node that waits for the response to a call, or null. */
	@Nullable SimulatedNode caller(long number) {
		Pending call = this.pending.get(number);
		return (call != null) ? call.caller : null;
	}

	void reply(SimulatedNode node, Output.Reply reply) {
		Pending call = this.pending.get(reply.call());
		if (call == null) {
			return;
		}
		Response response = transcode(reply.response());
		transmit(node, call.caller, () -> {
			if (this.conditions.isRefused(call.caller, node)) {
				fail(reply.call(), Disconnect.RESET);
			}
			else if (end(reply.call()) != null && call.isWaiting()) {
				call.caller.receive(new Input.CallAnswered(call.number, response, reply.mark()));
			}
		});
	}

	void processEnded(SimulatedNode node) {
		this.pending.values().removeIf((call) -> call.caller == node);
	}

	private Request transcode(Request request) {
		if (!this.traffic.isWire()) {
			return request;
		}
		byte[] bytes = WireFormat.encode(request);
		this.traffic.bytes(bytes.length);
		return WireFormat.decodeRequest(bytes);
	}

	private Response transcode(Response response) {
		if (!this.traffic.isWire()) {
			return response;
		}
		byte[] bytes = WireFormat.encode(response);
		this.traffic.bytes(bytes.length);
		return WireFormat.decodeResponse(bytes);
	}

	/**
	 * A call without a response.
	 *
	 * @param caller the calling node
	 * @param process the calling process
	 * @param number the number of the call at the caller
	 */
	private record Pending(SimulatedNode caller, long process, long number) {

		boolean isWaiting() {
			return this.caller.process() == this.process;
		}

	}

}
