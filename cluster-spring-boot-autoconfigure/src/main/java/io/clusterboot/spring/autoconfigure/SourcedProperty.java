package io.clusterboot.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * A property as it is set in one property source.
 *
 * @param source the name of the property source
 * @param name the name below the prefix, such as {@code seed-nodes[0]}. For an
 * environment variable it is in lower case, with a dot for each underscore
 * @param value the value, with its placeholders
 * @param origin where it is set
 */
record SourcedProperty(String source, String name, Object value, @Nullable Origin origin) {

	/** Finds the properties below a prefix, those with the highest precedence first. */
	static List<SourcedProperty> findAll(String prefix, Environment environment) {
		ConfigurationPropertyName parent = ConfigurationPropertyName.of(prefix);
		List<SourcedProperty> found = new ArrayList<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource names
					&& source.getUnderlyingSource() instanceof PropertySource<?> underlying) {
				for (ConfigurationPropertyName name : names) {
					ConfigurationProperty property = parent.isAncestorOf(name) ? source.getConfigurationProperty(name)
							: null;
					if (property != null) {
						found.add(new SourcedProperty(underlying.getName(), withoutPrefix(name), property.getValue(),
								property.getOrigin()));
					}
				}
			}
		}
		return found;
	}

	/** Keeps the spelling, which counts in the keys of maps. */
	private static String withoutPrefix(ConfigurationPropertyName name) {
		StringBuilder text = new StringBuilder();
		for (int i = 1; i < name.getNumberOfElements(); i++) {
			String element = name.getElement(i, Form.ORIGINAL);
			boolean indexed = name.chop(i + 1).isLastElementIndexed();
			text.append(indexed ? "[" + element + "]" : ((i > 1) ? "." : "") + element);
		}
		return text.toString();
	}

	/** Returns the name as the user has written it, such as {@code CLUSTER_PORT}. */
	String writtenName() {
		return (this.origin instanceof PropertySourceOrigin written) ? written.getPropertyName() : this.name;
	}

}
