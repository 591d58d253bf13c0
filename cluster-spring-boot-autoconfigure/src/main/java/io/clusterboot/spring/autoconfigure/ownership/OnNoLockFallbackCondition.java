package io.clusterboot.spring.autoconfigure.ownership;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.ownership.ClusterLocks;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ReflectionUtils;

/**
 * Matches unless the application injects {@link ClusterLocks} only as an optional
 * dependency. Such code has its own way without a cluster, which may exclude other
 * processes too, so local locks must not replace it.
 */
final class OnNoLockFallbackCondition implements Condition {

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		List<DependencyDescriptor> uses = Stream.of(beans.getBeanNamesForType(Object.class, true, false))
			.flatMap((name) -> dependenciesOf(beans, name))
			.toList();
		return uses.isEmpty()
				|| uses.stream().anyMatch((use) -> use.getDependencyType() == ClusterLocks.class && use.isRequired());
	}

	private static Stream<DependencyDescriptor> dependenciesOf(ConfigurableListableBeanFactory beans, String name) {
		Class<?> type = beans.getType(name, false);
		if (type == null || Inspection.isOfSpring(type)) {
			return Stream.empty();
		}
		List<DependencyDescriptor> found = new ArrayList<>();
		try {
			ReflectionUtils.doWithFields(type, (field) -> found.add(new DependencyDescriptor(field, isRequired(field))),
					(field) -> namesLocks(field.getGenericType()) && isInjected(field));
			// a factory method may pass the fallback to the constructor
			if (!beans.containsBeanDefinition(name) || beans.getBeanDefinition(name).getFactoryMethodName() == null) {
				Constructor<?>[] constructors = type.getDeclaredConstructors();
				Stream.of(constructors)
					.filter((each) -> constructors.length == 1 || isInjected(each)
							|| each.equals(BeanUtils.findPrimaryConstructor(type)))
					.forEach((each) -> addParameters(each, found));
			}
			ReflectionUtils.doWithMethods(type, (method) -> addParameters(method, found), (method) -> isInjected(method)
					|| (method.isAnnotationPresent(Bean.class) && isActive(method, beans)));
		}
		catch (IllegalStateException | TypeNotPresentException | NoClassDefFoundError ex) {
			Loggers.OWNERSHIP.debug("{} injects no locks, as Spring cannot read it either", type.getName(), ex);
		}
		return found.stream();
	}

	/** A factory method may have a condition, such as that the cluster is enabled. */
	private static boolean isActive(Method factory, ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanDefinitionNames())
			.anyMatch((name) -> factory.getName().equals(beans.getBeanDefinition(name).getFactoryMethodName()));
	}

	private static void addParameters(Executable receiver, List<DependencyDescriptor> found) {
		for (Parameter parameter : receiver.getParameters()) {
			if (namesLocks(parameter.getParameterizedType())) {
				found.add(new DependencyDescriptor(MethodParameter.forParameter(parameter),
						isRequired(receiver) && isRequired(parameter)));
			}
		}
	}

	private static boolean namesLocks(Type type) {
		return type.getTypeName().contains(ClusterLocks.class.getName());
	}

	private static boolean isInjected(AnnotatedElement element) {
		return Stream.of(Autowired.class.getName(), "jakarta.inject.Inject", "jakarta.annotation.Resource")
			.anyMatch(MergedAnnotations.from(element)::isPresent);
	}

	private static boolean isRequired(AnnotatedElement element) {
		return MergedAnnotations.from(element).get(Autowired.class).getValue("required", Boolean.class).orElse(true);
	}

}
