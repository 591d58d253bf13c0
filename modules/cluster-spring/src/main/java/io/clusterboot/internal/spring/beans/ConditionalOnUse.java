package io.clusterboot.internal.spring.beans;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Objects;
import java.util.stream.Stream;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Leaves out the beans of a feature, unless the application has one of its properties,
 * classes or beans. Ahead-of-time processing keeps them, as a property may be set only at
 * run time. The beans must therefore still check whether their feature is on.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnUse.OnUse.class)
public @interface ConditionalOnUse {

	/** Returns the properties, with any value. */
	String[] properties() default {};

	/** Returns the names of classes of the libraries that the feature works with. */
	String[] classes() default {};

	/** Returns the types of the beans that the feature works with. */
	Class<?>[] beans() default {};

	/** Evaluates the annotation. */
	final class OnUse implements ConfigurationCondition {

		@Override
		public ConfigurationPhase getConfigurationPhase() {
			return ConfigurationPhase.REGISTER_BEAN;
		}

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			MergedAnnotation<ConditionalOnUse> use = metadata.getAnnotations().get(ConditionalOnUse.class);
			Environment environment = context.getEnvironment();
			ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
			return SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)
					|| Stream.of(use.getStringArray("properties"))
						.anyMatch((name) -> environment.containsProperty(name)
								|| environment.containsProperty(name + "[0]"))
					|| Stream.of(use.getStringArray("classes"))
						.anyMatch((name) -> ClassUtils.isPresent(name, context.getClassLoader()))
					|| Stream.of(use.getClassArray("beans"))
						.anyMatch((type) -> beans.getBeanNamesForType(type, true, false).length > 0);
		}

	}

}
