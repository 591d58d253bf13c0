package io.clusterboot.spring.autoconfigure.cache;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.spring.autoconfigure.ClusterChannelCustomizer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Separates one member in this JVM from the others.
 */
final class NetworkCut {

	private volatile String cutOff = "";

	static String addressOf(ApplicationContext member) {
		return member.getBean(Cluster.class).self().address().toString();
	}

	/** Starts a member that a cut can affect. */
	void refresh(GenericApplicationContext member) {
		AtomicReference<String> address = new AtomicReference<>("unknown");
		member.registerBean(ClusterChannelCustomizer.class,
				() -> (channel) -> channel.intercept(new Interceptor(address::get)));
		member.refresh();
		address.set(addressOf(member));
	}

	void cutOff(ApplicationContext member) {
		this.cutOff = addressOf(member);
	}

	void heal() {
		this.cutOff = "";
	}

	/** Ends a call across the cut as soon as it carries a message. */
	private final class Interceptor implements ClientInterceptor {

		private final Supplier<String> self;

		Interceptor(Supplier<String> self) {
			this.self = self;
		}

		@Override
		public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
			BooleanSupplier cut = () -> List.of(this.self.get(), next.authority()).contains(NetworkCut.this.cutOff);
			return new SimpleForwardingClientCall<>(next.newCall(method,
					cut.getAsBoolean() ? options.withDeadlineAfter(-1, TimeUnit.SECONDS) : options)) {

				private volatile boolean broken;

				@Override
				public void start(Listener<A> listener, Metadata headers) {
					super.start(new SimpleForwardingClientCallListener<>(listener) {

						@Override
						public void onMessage(A message) {
							if (!isBroken()) {
								super.onMessage(message);
							}
						}

					}, headers);
				}

				@Override
				public synchronized void sendMessage(Q message) {
					if (!isBroken()) {
						super.sendMessage(message);
					}
				}

				@Override
				public synchronized void halfClose() {
					if (!isBroken()) {
						super.halfClose();
					}
				}

				private synchronized boolean isBroken() {
					if (!this.broken && cut.getAsBoolean()) {
						this.broken = true;
						cancel("cut", null);
					}
					return this.broken;
				}

			};
		}

	}

}
