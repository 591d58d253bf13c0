package io.clusterboot.internal.spring.websocket;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.NativeDetector;
import org.springframework.session.SessionRepository;

/**
 * Notices when this member deletes an HTTP session, for which Spring Session JDBC
 * publishes no event. A native image cannot create the proxy, and relies on the checks.
 */
public final class SessionRepositoryPostProcessor implements BeanPostProcessor {

	private final BooleanSupplier enabled;

	/** Receives the id of each deleted session. */
	volatile Consumer<String> listener = (id) -> {
	};

	public SessionRepositoryPostProcessor(BooleanSupplier enabled) {
		this.enabled = enabled;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof SessionRepository) || NativeDetector.inNativeImage() || !this.enabled.getAsBoolean()) {
			return bean;
		}
		ProxyFactory factory = new ProxyFactory(bean);
		factory.setProxyTargetClass(true);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			if (call.getMethod().getName().equals("deleteById") && call.getArguments()[0] instanceof String id) {
				this.listener.accept(id);
			}
			return result;
		});
		return factory.getProxy(bean.getClass().getClassLoader());
	}

}
