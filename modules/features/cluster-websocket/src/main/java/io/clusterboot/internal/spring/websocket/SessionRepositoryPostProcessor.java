package io.clusterboot.internal.spring.websocket;

import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.clusterboot.internal.logging.Loggers;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.NativeDetector;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/**
 * Notices when this member deletes an HTTP session outside the requests of that session,
 * as when a user logs out another device. Spring Session JDBC publishes no event for it.
 * A repository removes an expired session without its proxy, so that is not reported. A
 * native image and a final class cannot have the proxy.
 */
public final class SessionRepositoryPostProcessor implements BeanPostProcessor {

	private final BooleanSupplier enabled;

	private final LogoutFilter filter = new LogoutFilter();

	public SessionRepositoryPostProcessor(BooleanSupplier enabled) {
		this.enabled = enabled;
	}

	/** Returns the filter whose listener also receives these deletions. */
	public LogoutFilter filter() {
		return this.filter;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof SessionRepository<?> repository) || !canProxy(bean.getClass())
				|| !this.enabled.getAsBoolean()) {
			return bean;
		}
		ProxyFactory factory = new ProxyFactory(bean);
		factory.setProxyTargetClass(true);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Consumer<Login> logouts = this.filter.listener;
			if (logouts != null && call.getMethod().getName().equals("deleteById")
					&& call.getArguments()[0] instanceof String id && !this.filter.decidesOn(id)) {
				Login login = Login.of(id, firstHash(repository, id), false);
				Object result = call.proceed();
				logouts.accept(login);
				return result;
			}
			return call.proceed();
		});
		return factory.getProxy(bean.getClass().getClassLoader());
	}

	private static boolean canProxy(Class<?> type) {
		return !NativeDetector.inNativeImage() && (Proxy.isProxyClass(type) || !Modifier.isFinal(type.getModifiers()));
	}

	/** A session that cannot be read must still be deleted. */
	private static @Nullable Object firstHash(SessionRepository<?> repository, String id) {
		try {
			Session session = repository.findById(id);
			return (session != null) ? session.getAttribute(Login.FIRST_HASH) : null;
		}
		catch (RuntimeException ex) {
			Loggers.MESSAGING.debug("The former id of a deleted HTTP session is unknown: {}", ex.getClass().getName());
			return null;
		}
	}

}
