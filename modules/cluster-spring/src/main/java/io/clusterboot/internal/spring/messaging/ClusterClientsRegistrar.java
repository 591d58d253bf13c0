package io.clusterboot.internal.spring.messaging;

import java.util.LinkedHashSet;
import java.util.Set;

import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Registers a client bean for each {@link ClusterExchange @ClusterExchange} interface
 * that a configuration class imports with
 * {@link ImportClusterServices @ImportClusterServices}. The auto-configuration imports
 * this registrar, not the annotation, so that no clients are created if messaging is
 * disabled.
 */
public final class ClusterClientsRegistrar implements ImportBeanDefinitionRegistrar {

	public static final String BEAN_NAME_PREFIX = "clusterClient.";

	private final ResourceLoader resourceLoader;

	ClusterClientsRegistrar(ResourceLoader resourceLoader) {
		this.resourceLoader = resourceLoader;
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		Set<Class<?>> types = new LinkedHashSet<>();
		for (String name : registry.getBeanDefinitionNames()) {
			// the definition of a @Bean method has the metadata of its class
			if (registry.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
					&& definition.getFactoryMethodMetadata() == null) {
				addImportedInterfaces(definition.getMetadata(), types);
			}
		}
		types.forEach((type) -> register(type, registry));
	}

	private void addImportedInterfaces(AnnotationMetadata configuration, Set<Class<?>> types) {
		MergedAnnotation<ImportClusterServices> services = configuration.getAnnotations()
			.get(ImportClusterServices.class);
		if (!services.isPresent()) {
			return;
		}
		Class<?>[] interfaces = services.getClassArray("value");
		String[] packages = services.getStringArray("basePackages");
		if (interfaces.length == 0 && packages.length == 0) {
			packages = new String[] { ClassUtils.getPackageName(configuration.getClassName()) };
		}
		types.addAll(Set.of(interfaces));
		for (String name : packages) {
			scan(name, types);
		}
	}

	private void scan(String packageName, Set<Class<?>> types) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false) {
			// Unlike its superclass, it finds interfaces.
			@Override
			protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
				return definition.getMetadata().isInterface() && definition.getMetadata().isIndependent();
			}
		};
		// Shares the metadata cache of the component scan of the application.
		scanner.setResourceLoader(this.resourceLoader);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ClusterExchange.class));
		for (BeanDefinition candidate : scanner.findCandidateComponents(packageName)) {
			types.add(ClassUtils.resolveClassName(String.valueOf(candidate.getBeanClassName()),
					this.resourceLoader.getClassLoader()));
		}
	}

	private static void register(Class<?> type, BeanDefinitionRegistry registry) {
		RootBeanDefinition definition = new RootBeanDefinition(type);
		definition.setFactoryBeanName("clusterClientFactory");
		definition.setUniqueFactoryMethodName("create");
		definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
		definition.setTargetType(type);
		definition.setPrimary(true);
		definition.setLazyInit(true);
		registry.registerBeanDefinition(BEAN_NAME_PREFIX + type.getName(), definition);
	}

}
