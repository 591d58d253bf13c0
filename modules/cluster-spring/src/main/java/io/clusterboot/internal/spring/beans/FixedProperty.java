package io.clusterboot.internal.spring.beans;

import io.clusterboot.internal.logging.Loggers;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Warns if a property that has added beans during ahead-of-time processing is false at
 * run time, when it cannot take them away.
 *
 * @param name the name of the property
 */
public record FixedProperty(String name) implements BeanFactoryPostProcessor {

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (AotDetector.useGeneratedArtifacts()
				&& "false".equalsIgnoreCase(beans.getBean(Environment.class).getProperty(this.name))) {
			Loggers.MEMBERSHIP.warn(
					"Ignoring a property that ahead-of-time processing has fixed: {}=false. Set it at build time",
					this.name);
		}
	}

}
