package io.clusterboot.spring.autoconfigure.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import javax.cache.configuration.MutableConfiguration;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterChannelCustomizer;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * Members of one cluster in this JVM that share the cache {@code prices}. One of them can
 * be cut off.
 */
final class CacheMembers implements AutoCloseable {

	private final List<AnnotationConfigApplicationContext> members = new ArrayList<>();

	private volatile String cutOff = "";

	static JCacheCacheManager jcache(MutableConfiguration<Object, Object> configuration) {
		javax.cache.CacheManager provider = new CaffeineCachingProvider().getCacheManager();
		provider.createCache("prices", configuration);
		JCacheCacheManager manager = new JCacheCacheManager(provider);
		manager.setTransactionAware(true);
		return manager;
	}

	static CaffeineCacheManager caffeine(boolean async) {
		CaffeineCacheManager manager = new CaffeineCacheManager();
		manager.setCacheSpecification("maximumSize=100000,recordStats");
		manager.setAsyncCacheMode(async);
		return manager;
	}

	/** Starts a member, and waits until it is current. */
	AnnotationConfigApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans, String... properties) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0", "clusterboot.cache.names=prices").and(properties).applyTo(member);
		if (!this.members.isEmpty()) {
			TestPropertyValues.of("clusterboot.seed-nodes=" + addressOf(this.members.get(0))).applyTo(member);
		}
		AtomicReference<String> address = new AtomicReference<>("unknown");
		member.registerBean(ClusterChannelCustomizer.class, () -> (channel) -> channel.intercept(new Cut(address)));
		beans.accept(member);
		member.register(Caching.class);
		this.members.add(member);
		member.refresh();
		address.set(addressOf(member));
		member.getBean(DefaultClusterTopics.class).ready().orTimeout(60, TimeUnit.SECONDS).join();
		return member;
	}

	private static String addressOf(ApplicationContext member) {
		return member.getBean(Cluster.class).self().address().toString();
	}

	void cutOff(ApplicationContext member) {
		this.cutOff = addressOf(member);
	}

	void heal() {
		this.cutOff = "";
	}

	@Override
	public void close() {
		heal();
		for (int index = this.members.size() - 1; index >= 0; index--) {
			this.members.get(index).close();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
			ClusterCacheAutoConfiguration.class })
	static class Caching {

	}

	/** Ends a call across the cut as soon as it carries a message. */
	private final class Cut implements ClientInterceptor {

		private final AtomicReference<String> self;

		Cut(AtomicReference<String> self) {
			this.self = self;
		}

		@Override
		public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
			BooleanSupplier cut = () -> List.of(this.self.get(), next.authority()).contains(CacheMembers.this.cutOff);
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
