package io.clusterboot.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
 * @param name the name, with its prefix
 * @param value the value, with its placeholders
 * @param origin where it is set
 */
record SourcedProperty(String source, ConfigurationPropertyName name, Object value, @Nullable Origin origin) {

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
						found.add(new SourcedProperty(underlying.getName(), name, property.getValue(),
								property.getOrigin()));
					}
				}
			}
		}
		return found;
	}

	/**
	 * Returns the name below the prefix in the same form for each spelling, such as
	 * {@code seednodes0}.
	 */
	String letters() {
		return IntStream.range(1, this.name.getNumberOfElements())
			.mapToObj((index) -> this.name.getElement(index, Form.UNIFORM))
			.collect(Collectors.joining());
	}

	/** Returns the name as the user has written it, such as {@code CLUSTERBOOT_PORT}. */
	String writtenName() {
		return (this.origin instanceof PropertySourceOrigin written) ? written.getPropertyName() : this.name.toString();
	}

}
