package io.clusterboot.internal.transport;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.NodeId;

/** Forwards measurements to any number of monitors. Thread-safe. */
public final class NodeMonitors implements NodeMonitor {

	private final List<NodeMonitor> monitors = new CopyOnWriteArrayList<>();

	public void add(NodeMonitor monitor) {
		this.monitors.add(monitor);
	}

	@Override
	public void onRejected(String node, String reason, String message) {
		this.monitors.forEach((monitor) -> monitor.onRejected(node, reason, message));
	}

	@Override
	public void onDialAnswered(NodeId member) {
		this.monitors.forEach((monitor) -> monitor.onDialAnswered(member));
	}

	@Override
	public void onDialFailed(NodeId member, String cause) {
		this.monitors.forEach((monitor) -> monitor.onDialFailed(member, cause));
	}

	@Override
	public void onFrameSent(int bytes) {
		this.monitors.forEach((monitor) -> monitor.onFrameSent(bytes));
	}

	@Override
	public void onFrameReceived(int bytes) {
		this.monitors.forEach((monitor) -> monitor.onFrameReceived(bytes));
	}

	@Override
	public void onProbeAck(long roundTripNanos) {
		this.monitors.forEach((monitor) -> monitor.onProbeAck(roundTripNanos));
	}

	@Override
	public void onEventLoopLag(long nanos) {
		this.monitors.forEach((monitor) -> monitor.onEventLoopLag(nanos));
	}

	@Override
	public void onAgreement(long nanos) {
		this.monitors.forEach((monitor) -> monitor.onAgreement(nanos));
	}

}
