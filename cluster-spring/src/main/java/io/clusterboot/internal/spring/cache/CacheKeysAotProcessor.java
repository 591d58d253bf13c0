package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Registers the hints of {@link KeyCodec}: for {@link SimpleKey}, and for the parameters
 * of caching methods, from which keys are made.
 */
public final class CacheKeysAotProcessor implements BeanFactoryInitializationAotProcessor {

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beans) {
		CacheOperationSource operations = new AnnotationCacheOperationSource(false);
		Set<Type> parameters = new LinkedHashSet<>();
		for (String name : beans.getBeanDefinitionNames()) {
			Class<?> declared = beans.getType(name, false);
			Class<?> type = ClassUtils.getUserClass(Objects.requireNonNullElse(declared, Object.class));
			for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type)) {
				if (operations.hasCacheOperations(method, type)) {
					parameters.addAll(List.of(method.getGenericParameterTypes()));
				}
			}
		}
		return (context, code) -> {
			ReflectionHints hints = context.getRuntimeHints().reflection();
			hints.registerType(SimpleKey.class, (type) -> type.withField(KeyCodec.SIMPLE_KEY_ELEMENTS));
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints, parameters.toArray(Type[]::new));
		};
	}

}
