package io.clusterboot.spring.test;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.grpc.DialledAddress;
import io.clusterboot.spring.autoconfigure.ClusterChannelCustomizer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;

/**
 * The network between the members of a {@link TestCluster}. While two members are
 * separated, it holds back everything that they send to each other.
 */
final class TestNetwork {

	private final Set<HoldableCall<?, ?>> calls = ConcurrentHashMap.newKeySet();

	private volatile Set<NodeAddress> oneSide = Set.of();

	private volatile Set<NodeAddress> silent = Set.of();

	/** Connects a member, whose channels all pass through this network. */
	ClusterChannelCustomizer customizerOf(NodeAddress member) {
		return (channel) -> channel.intercept(new ClientInterceptor() {

			@Override
			public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options,
					Channel next) {
				// an interceptor of the application may have replaced the options
				NodeAddress peer = Objects.requireNonNullElseGet(options.getOption(DialledAddress.KEY),
						() -> NodeAddress.parse(next.authority()));
				HoldableCall<Q, A> call = new HoldableCall<>(next.newCall(method, options), options,
						() -> areSeparated(member, peer), TestNetwork.this.calls::remove);
				TestNetwork.this.calls.add(call);
				return call;
			}

		});
	}

	private boolean areSeparated(NodeAddress one, NodeAddress other) {
		return this.oneSide.contains(one) != this.oneSide.contains(other) || this.silent.contains(one)
				|| this.silent.contains(other);
	}

	/** Separates some members from all others. */
	void partition(Set<NodeAddress> oneSide) {
		this.oneSide = Set.copyOf(oneSide);
		this.calls.forEach(HoldableCall::release);
	}

	/** Separates a member from all others, or ends that. */
	synchronized void setSilent(NodeAddress member, boolean separated) {
		Set<NodeAddress> silent = new HashSet<>(this.silent);
		if (separated) {
			silent.add(member);
		}
		else {
			silent.remove(member);
		}
		this.silent = silent;
		this.calls.forEach(HoldableCall::release);
	}

}
