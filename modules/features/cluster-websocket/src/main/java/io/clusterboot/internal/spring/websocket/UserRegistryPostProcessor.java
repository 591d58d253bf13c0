package io.clusterboot.internal.spring.websocket;

import java.lang.reflect.Method;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.messaging.simp.user.DefaultUserDestinationResolver;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.util.ClassUtils;

/**
 * Gives the application a {@link ClusterUserRegistry} in place of Spring's own. The
 * resolver of user destinations keeps the local one, because each member copies a message
 * only to its own sessions.
 */
public final class UserRegistryPostProcessor implements BeanPostProcessor {

	private static final String DEFAULT_REGISTRY = "org.springframework.web.socket.messaging.DefaultSimpUserRegistry";

	private final IdentityHashMap<Object, ClusterUserRegistry> replaced = new IdentityHashMap<>();

	private final BooleanSupplier enabled;

	private @Nullable ClusterUserRegistry used;

	public UserRegistryPostProcessor(BooleanSupplier enabled) {
		this.enabled = enabled;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean.getClass().getName().equals(DEFAULT_REGISTRY) && this.enabled.getAsBoolean()) {
			ClusterUserRegistry registry = new ClusterUserRegistry((SimpUserRegistry) bean);
			Object replacement = NativeDetector.inNativeImage() ? registry : withClassOfLocal(registry);
			this.replaced.put(replacement, registry);
			return replacement;
		}
		if (bean instanceof DefaultUserDestinationResolver given
				&& given.getClass() == DefaultUserDestinationResolver.class) {
			ClusterUserRegistry registry = this.replaced.get(given.getSimpUserRegistry());
			if (registry != null) {
				this.used = registry;
				DefaultUserDestinationResolver resolver = new DefaultUserDestinationResolver(registry.local);
				resolver.setUserDestinationPrefix(given.getDestinationPrefix());
				resolver.setRemoveLeadingSlash(given.isRemoveLeadingSlash());
				return resolver;
			}
		}
		return bean;
	}

	/** Applications also inject the registry by its class. */
	private static Object withClassOfLocal(ClusterUserRegistry registry) {
		ProxyFactory factory = new ProxyFactory(registry.local);
		factory.setProxyTargetClass(true);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Method own = ClassUtils.getMethodIfAvailable(ClusterUserRegistry.class, call.getMethod().getName(),
					call.getMethod().getParameterTypes());
			return (own != null && own.getDeclaringClass() != Object.class)
					? AopUtils.invokeJoinpointUsingReflection(registry, own, call.getArguments()) : call.proceed();
		});
		return factory.getProxy(registry.local.getClass().getClassLoader());
	}

	/** Begins to exchange the sessions. Call this when the resolver exists. */
	public void connect(DefaultClusterTopics topics, int maxPayloadBytes, ApplicationContext context) {
		if (this.used == null) {
			Loggers.MESSAGING.warn("SimpUserRegistry is not shared with other members: the application has replaced "
					+ "it or the UserDestinationResolver. Use Spring's own classes, unless yours cover all members");
			return;
		}
		SessionExchange exchange = new SessionExchange(this.used.local, ClusterHolder.clusterIn(context),
				topics.internal(BrokerBridge.topicName("clusterboot.users.", context),
						topics.formatOf(List.of(byte[].class))),
				maxPayloadBytes, context.getBean(MessageThreads.class).executor());
		this.used.exchange = exchange;
		exchange.start();
	}

	/** Returns whether a user is known to have a session on any member. */
	boolean hasSession(@Nullable String name, String session) {
		SimpUser user = (this.used != null && name != null) ? this.used.getUser(name) : null;
		return user != null && user.getSession(session) != null;
	}

}
