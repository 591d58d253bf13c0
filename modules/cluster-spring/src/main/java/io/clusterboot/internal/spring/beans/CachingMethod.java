package io.clusterboot.internal.spring.beans;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.report.Inspection;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A method of a bean with one of Spring's cache annotations.
 *
 * @param method the method
 * @param operation what the annotation declares
 */
public record CachingMethod(Method method, CacheOperation operation) {

	/** Returns those of all beans. It creates no bean. */
	public static List<CachingMethod> in(ConfigurableListableBeanFactory beans) {
		List<CachingMethod> found = new ArrayList<>();
		for (String name : beans.getBeanDefinitionNames()) {
			Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
			if (type != null) {
				found.addAll(of(ClassUtils.getUserClass(type)));
			}
			// A repository of Spring Data has its annotations only on its interface
			Class<?> exposed = beans.getType(name, false);
			if (exposed != null && Proxy.isProxyClass(exposed) && (type == null || Inspection.isOfSpring(type))) {
				Stream.of(exposed.getInterfaces()).forEach((declaring) -> found.addAll(of(declaring)));
			}
		}
		return found;
	}

	/** Returns those of a class, unless it is part of Spring. */
	public static List<CachingMethod> of(Class<?> type) {
		if (Inspection.isOfSpring(type)) {
			return List.of();
		}
		CacheOperationSource source = new AnnotationCacheOperationSource(false);
		List<CachingMethod> found = new ArrayList<>();
		try {
			for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type,
					ReflectionUtils.USER_DECLARED_METHODS)) {
				Collection<CacheOperation> operations = source.getCacheOperations(method, type);
				if (operations != null) {
					operations.forEach((operation) -> found.add(new CachingMethod(method, operation)));
				}
			}
		}
		catch (IllegalStateException ex) {
			// A method names a missing class, or Spring itself rejects the annotation
			Loggers.MESSAGING.debug("Skipped {} in the search for caching methods", type.getName(), ex);
		}
		return found;
	}

}
