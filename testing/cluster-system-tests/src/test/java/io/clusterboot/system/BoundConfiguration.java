package io.clusterboot.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import io.clusterboot.spring.autoconfigure.VoteExpiry;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

/**
 * Environment variables and an {@code application.yml}, as Spring Boot binds them.
 */
final class BoundConfiguration {

	private final Binder binder;

	BoundConfiguration(Map<String, String> environment, String yaml) throws IOException {
		MutablePropertySources sources = new MutablePropertySources();
		sources.addLast(new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
				Map.copyOf(environment)));
		new YamlPropertySourceLoader().load("file", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
			.forEach(sources::addLast);
		ApplicationConversionService conversions = new ApplicationConversionService();
		conversions.addConverter(String.class, NodeAddress.class,
				(text) -> NodeAddress.parse(text, ClusterSettings.DEFAULT_PORT));
		conversions.addConverter(String.class, VoteExpiry.class,
				(text) -> new VoteExpiry(DurationStyle.detectAndParse(text)));
		this.binder = new Binder(ConfigurationPropertySources.from(sources),
				new PropertySourcesPlaceholdersResolver(sources), conversions);
	}

	ClusterProperties cluster() {
		return this.binder.bind("clusterboot", ClusterProperties.class).get();
	}

	/**
	 * Returns a property that {@link #cluster()} may not contain; empty if it is not set.
	 */
	List<String> values(String property) {
		return this.binder.bind(property, Bindable.listOf(String.class)).orElse(List.of());
	}

}
