package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Hints for the {@link LifecycleGuard}.
 */
public final class OwnershipRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		hints.proxies().registerJdkProxy(ConfigurableListableBeanFactory.class);
		for (Method method : ConfigurableListableBeanFactory.class.getMethods()) {
			hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
		}
	}

}
