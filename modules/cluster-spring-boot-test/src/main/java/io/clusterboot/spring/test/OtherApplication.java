package io.clusterboot.spring.test;

import java.net.URL;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.clusterboot.Cluster;

import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * An application with its own classes and properties. {@link TestApplication} has the
 * rules.
 *
 * @param name its {@code spring.application.name}
 * @param classes its main class, and further configuration classes
 * @param properties entries of the form {@code key=value}
 * @param test the application of the test
 */
record OtherApplication(String name, List<Class<?>> classes, List<String> properties,
		OwnApplication test) implements MemberApplication {

	private static final String CONFIG_LOCATION = "spring.config.location";

	OtherApplication {
		Assert.hasText(name, "An application of a test cluster needs a name");
		Assert.notEmpty(classes, "The application '" + name + "' needs at least one class");
	}

	@Override
	public ConfigurableApplicationContext start(TestMember member) {
		SpringApplication application = new SpringApplication(this.classes.toArray(Class<?>[]::new));
		application.setMainApplicationClass(this.classes.get(0));
		application.addListeners(new EarlyProperties(allProperties()));
		application.addInitializers((context) -> {
			member.join(context);
			TestMember.useFreePorts(context);
			context.getBeanFactory().addBeanPostProcessor(new OwnEventLoops());
		});
		ConfigurableApplicationContext context = application.run();
		if (context.getBeanNamesForType(Cluster.class).length == 0) {
			context.close();
			throw new IllegalStateException("The application '" + this.name + "' has no bean Cluster. One of "
					+ this.classes + " needs @SpringBootApplication, and clusterboot.enabled must not be false");
		}
		return context;
	}

	private Map<String, Object> allProperties() {
		// the names of MBeans would clash in one JVM
		Map<String, Object> all = new LinkedHashMap<>(Map.of("spring.jmx.enabled", false));
		all.putAll(TestPropertySourceUtils.convertInlinedPropertiesToMap(this.properties.toArray(String[]::new)));
		if (!all.containsKey("spring.config.name")) {
			findConfigLocation().ifPresent((location) -> all.putIfAbsent(CONFIG_LOCATION, location));
		}
		all.put("spring.application.name", this.name);
		all.put("clusterboot.name", this.test.clusterName());
		return all;
	}

	/** The resources of a test must still replace the files of its own module. */
	private Optional<String> findConfigLocation() {
		return findRoot(this.classes.get(0))
			.filter((root) -> this.test.classes().stream().noneMatch((own) -> findRoot(own).equals(Optional.of(root))))
			.filter(OtherApplication::hasConfigurationFile)
			.map((root) -> root + ";optional:" + root + "config/");
	}

	/** Returns the URL of the jar or directory that contains a class. */
	private static Optional<String> findRoot(Class<?> type) {
		String path = ClassUtils.convertClassNameToResourcePath(type.getName()) + ClassUtils.CLASS_FILE_SUFFIX;
		return Optional.ofNullable(type.getResource("/" + path))
			.map(URL::toString)
			.filter((url) -> url.endsWith(path))
			.map((url) -> url.substring(0, url.length() - path.length()));
	}

	private static boolean hasConfigurationFile(String root) {
		return Stream.of("yml", "yaml", "properties")
			.anyMatch(
					(extension) -> new DefaultResourceLoader().getResource(root + "application." + extension).exists());
	}

	/**
	 * Adds properties before the configuration files are read, so that they can choose
	 * the files, the profiles and the kind of web server.
	 */
	private record EarlyProperties(Map<String, Object> properties)
			implements
				ApplicationListener<ApplicationEnvironmentPreparedEvent>,
				Ordered {

		@Override
		public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
			event.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("testApplication", this.properties));
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

	}

	/**
	 * A reactive application that stops would close the global event loops of Reactor
	 * Netty, and with them the servers of other members. {@code @SpringBootTest} prevents
	 * that in the same way.
	 */
	private static final class OwnEventLoops implements BeanPostProcessor {

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean.getClass().getName().equals("org.springframework.http.client.ReactorResourceFactory")) {
				PropertyAccessorFactory.forBeanPropertyAccess(bean).setPropertyValue("useGlobalResources", false);
			}
			return bean;
		}

	}

}
