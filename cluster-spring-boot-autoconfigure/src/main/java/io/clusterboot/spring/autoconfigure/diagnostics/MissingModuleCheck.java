package io.clusterboot.spring.autoconfigure.diagnostics;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.spring.feature.FeatureProperties;
import io.clusterboot.spring.ClusterEntity;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/**
 * {@link ApplicationContextInitializer} that fails the start if the application has
 * excluded the module of a feature, but still has its property or annotation. It is no
 * auto-configuration, as some features also work with {@code clusterboot.enabled=false}.
 */
final class MissingModuleCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	/** The module for each name below {@code clusterboot} that belongs to a feature. */
	static final Map<String, String> MODULES = Map.of("bucket4j", "cluster-rate-limits", "cache", "cluster-caches",
			"entities", "cluster-entities", "hibernate", "cluster-caches", "integration", "cluster-integration",
			"websocket", "cluster-websocket");

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		Map<String, String> missing = missing(context.getClassLoader());
		// The sources of @PropertySource exist only then
		context.addBeanFactoryPostProcessor((beans) -> {
			missing.forEach((name, module) -> checkProperties("clusterboot." + name, module, context.getEnvironment()));
			if (missing.containsKey("entities")) {
				checkEntities(beans);
			}
			if (missing.containsKey("integration")) {
				checkShedLock(beans);
			}
		});
	}

	/**
	 * Returns the entries of {@link #MODULES} whose modules are not on the class path.
	 */
	static Map<String, String> missing(@Nullable ClassLoader classLoader) {
		Map<String, String> missing = new TreeMap<>(MODULES);
		presentNames(classLoader).forEach(missing::remove);
		return missing;
	}

	static List<String> presentNames(@Nullable ClassLoader classLoader) {
		return SpringFactoriesLoader.loadFactories(FeatureProperties.class, classLoader)
			.stream()
			.flatMap((feature) -> Stream.of(feature.names().getRecordComponents()))
			.map((component) -> DataObjectPropertyName.toDashedForm(component.getName()))
			.toList();
	}

	private static void checkProperties(String prefix, String module, Environment environment) {
		Binder.get(environment)
			.bind(prefix, Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of)
			.forEach((name, value) -> {
				// The exclusion does what this property asks for
				if (!name.equals("enabled") || !value.equalsIgnoreCase("false")) {
					throw new InvalidSettingException(prefix + "." + name.replaceAll("\\.(\\d+)$", "[$1]"),
							MissingModuleException.describe(module) + ". "
									+ MissingModuleException.remedy(module, "remove this property"));
				}
			});
	}

	private static void checkEntities(ListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			if (beans.findAnnotationOnBean(name, ClusterEntity.class, false) != null) {
				throw new MissingModuleException("@ClusterEntity on the bean '" + name + "'", "cluster-entities",
						"remove the bean");
			}
		}
	}

	/** ShedLock itself would start, and then fail each run. */
	private static void checkShedLock(ConfigurableListableBeanFactory beans) {
		if (Stream.of(beans.getBeanDefinitionNames())
			.anyMatch((name) -> name.startsWith("net.javacrumbs.shedlock.spring."))) {
			Class<?> provider = ClassUtils.resolveClassName("net.javacrumbs.shedlock.core.LockProvider",
					beans.getBeanClassLoader());
			if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, provider, true, false).length == 0) {
				throw new MissingModuleException("@EnableSchedulerLock", "cluster-integration",
						"declare a LockProvider bean");
			}
		}
	}

}
