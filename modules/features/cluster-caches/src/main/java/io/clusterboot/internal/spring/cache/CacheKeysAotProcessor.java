package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.internal.spring.beans.CachingMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Registers the hints of {@link KeyCodec} for the parameters of caching methods, from
 * which keys are made.
 */
public final class CacheKeysAotProcessor implements BeanFactoryInitializationAotProcessor {

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beans) {
		Set<Type> parameters = new LinkedHashSet<>();
		for (CachingMethod caching : CachingMethod.in(beans)) {
			parameters.addAll(List.of(caching.method().getGenericParameterTypes()));
		}
		return (context, code) -> {
			ReflectionHints hints = context.getRuntimeHints().reflection();
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints, parameters.toArray(Type[]::new));
		};
	}

}
