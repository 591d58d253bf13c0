package io.clusterboot.internal.node;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Output;

/**
 * The pending calls of a node.
 */
final class Calls {

	private final Consumer<Output> output;

	private final Map<Long, Callback> waiting = new TreeMap<>();

	private long nextId;

	Calls(Consumer<Output> output, long firstId) {
		this.output = output;
		this.nextId = firstId;
	}

	void call(NodeAddress address, Request request, long timeout, Callback callback) {
		long id = this.nextId++;
		this.waiting.put(id, callback);
		this.output.accept(new Output.Call(id, address, request, timeout));
	}

	void onResponse(long id, Response response, long now) {
		Callback callback = this.waiting.remove(id);
		if (callback != null) {
			callback.onResponse(response, now);
		}
	}

	void onFailure(long id, Disconnect reason, String detail, long now) {
		Callback callback = this.waiting.remove(id);
		if (callback != null) {
			callback.onFailure(reason, detail, now);
		}
	}

	void forgetAll() {
		this.waiting.clear();
	}

	/** Receives the result of a call. */
	interface Callback {

		/**
		 * The other node has answered.
		 * @param response the answer
		 * @param now monotonic ms
		 */
		void onResponse(Response response, long now);

		/**
		 * The call has failed.
		 * @param reason the reason
		 * @param detail the reason as text
		 * @param now monotonic ms
		 */
		void onFailure(Disconnect reason, String detail, long now);

	}

}
