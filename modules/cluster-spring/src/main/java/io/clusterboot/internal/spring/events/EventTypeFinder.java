package io.clusterboot.internal.spring.events;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.spring.ClusterWide;

import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.ClassFormatException;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Finds the {@link ClusterWide @ClusterWide} types of an application: in the signatures
 * of its listeners, and in its packages. While a context starts, it still has the
 * metadata that its component scan has read, so a search only lists the files again.
 */
record EventTypeFinder(ApplicationContext context, List<String> packages) {

	private static final ClassValue<Boolean> CLUSTER_WIDE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return AnnotationUtils.findAnnotation(type, ClusterWide.class) != null;
		}

	};

	static boolean isClusterWide(Class<?> type) {
		return CLUSTER_WIDE.get(type);
	}

	/**
	 * Returns whether the application has such events, or may receive some in packages
	 * that its component scan has not read. It reads no file.
	 */
	boolean needsSearch(List<ListenerSignature> signatures) {
		Set<String> unread = new HashSet<>(this.packages);
		for (Map.Entry<Resource, MetadataReader> file : readByComponentScan().entrySet()) {
			AnnotationMetadata metadata = file.getValue().getAnnotationMetadata();
			if (metadata.isAnnotated(ClusterWide.class.getName())) {
				return true;
			}
			// A scan includes the subpackages. Only a lookup by name has such a resource.
			if (!(file.getKey() instanceof ClassPathResource)) {
				unread.remove(ClassUtils.getPackageName(metadata.getClassName()));
			}
		}
		for (Class<?> type : declaredTypes(signatures)) {
			if (isClusterWide(type)
					|| (!unread.isEmpty() && isOpen(type) && !ApplicationEvent.class.isAssignableFrom(type))) {
				return true;
			}
		}
		return false;
	}

	private Map<Resource, MetadataReader> readByComponentScan() {
		return (this.context instanceof DefaultResourceLoader loader) ? loader.getResourceCache(MetadataReader.class)
				: Map.of();
	}

	/** Returns the classes of which events can exist. */
	List<Class<?>> find(List<ListenerSignature> signatures) {
		try {
			MetadataReaderFactory readers = new CachingMetadataReaderFactory(this.context);
			List<MetadataReader> classes = readPackages(readers);
			Set<Class<?>> types = new LinkedHashSet<>();
			declaredTypes(signatures).stream().filter(EventTypeFinder::isClusterWide).forEach(types::add);
			types.addAll(load(classes, readers,
					(reader, factory) -> reader.getAnnotationMetadata().isAnnotated(ClusterWide.class.getName())));
			for (Class<?> supertype : types.stream().filter(EventTypeFinder::isOpen).toList()) {
				types.addAll(load(classes, readers, new AssignableTypeFilter(supertype)));
			}
			return types.stream().filter((type) -> type.isEnum() || !Modifier.isAbstract(type.getModifiers())).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Could not search " + this.packages + " for @ClusterWide events", ex);
		}
	}

	private List<MetadataReader> readPackages(MetadataReaderFactory readers) throws IOException {
		List<MetadataReader> classes = new ArrayList<>();
		for (String name : this.packages) {
			String pattern = "classpath*:" + ClassUtils.convertClassNameToResourcePath(name) + "/**/*.class";
			for (Resource file : this.context.getResources(pattern)) {
				try {
					classes.add(readers.getMetadataReader(file));
				}
				catch (ClassFormatException ex) {
					// The component scan decides whether such a file fails the start.
					Loggers.MESSAGING.debug("Skipped {} in the search for @ClusterWide events", file, ex);
				}
			}
		}
		return classes;
	}

	/** Like the component scan, this skips the nested classes of tests. */
	private Set<Class<?>> load(List<MetadataReader> classes, MetadataReaderFactory readers, TypeFilter filter)
			throws IOException {
		TypeExcludeFilter excluded = new TypeExcludeFilter();
		excluded.setBeanFactory(this.context.getAutowireCapableBeanFactory());
		Set<Class<?>> types = new LinkedHashSet<>();
		for (MetadataReader reader : classes) {
			if (reader.getClassMetadata().isIndependent() && filter.match(reader, readers)
					&& !excluded.match(reader, readers)) {
				String name = reader.getClassMetadata().getClassName();
				addWithPermitted(ClassUtils.resolveClassName(name, this.context.getClassLoader()), types);
			}
		}
		return types;
	}

	private static Set<Class<?>> declaredTypes(List<ListenerSignature> signatures) {
		Set<Class<?>> types = new LinkedHashSet<>();
		for (ListenerSignature signature : signatures) {
			addWithPermitted(signature.type(), types);
		}
		return types;
	}

	private static void addWithPermitted(Class<?> type, Set<Class<?>> types) {
		if (types.add(type) && type.isSealed() && !type.isEnum()) {
			for (Class<?> permitted : type.getPermittedSubclasses()) {
				addWithPermitted(permitted, types);
			}
		}
	}

	/** Returns whether a type can have subtypes that it does not name. */
	static boolean isOpen(Class<?> type) {
		return !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !type.isEnum();
	}

}
