package io.clusterboot.spring.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfigurationImportFilter} that fails the start on a version of Spring Boot
 * before 4.0, before any auto-configuration misses a class. With
 * {@code clusterboot.enabled=false}, it skips the auto-configuration of Cluster Boot
 * instead. It must use only what those versions of Spring Boot have.
 */
final class SpringBootVersionFilter implements AutoConfigurationImportFilter, EnvironmentAware {

	private static final int MINIMUM_MAJOR_VERSION = 4;

	private static final String PACKAGE_PREFIX = "io.clusterboot.spring.autoconfigure.";

	private final String version;

	private boolean enabled = true;

	SpringBootVersionFilter() {
		this(SpringBootVersion.getVersion());
	}

	SpringBootVersionFilter(String version) {
		this.version = version;
	}

	static boolean isSupported(String version) {
		return Integer.parseInt(version.substring(0, version.indexOf('.'))) >= MINIMUM_MAJOR_VERSION;
	}

	@Override
	public void setEnvironment(Environment environment) {
		this.enabled = !"false".equalsIgnoreCase(environment.getProperty("clusterboot.enabled"));
	}

	@Override
	public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
		boolean supported = isSupported(this.version);
		boolean[] matches = new boolean[candidates.length];
		for (int i = 0; i < candidates.length; i++) {
			// A candidate is null if another filter has removed it.
			String candidate = candidates[i];
			matches[i] = supported || candidate == null || !candidate.startsWith(PACKAGE_PREFIX);
			if (!matches[i] && this.enabled) {
				throw new UnsupportedSpringBootException("Cluster Boot requires Spring Boot " + MINIMUM_MAJOR_VERSION
						+ ".0 or newer, but this application uses Spring Boot " + this.version + ".");
			}
		}
		return matches;
	}

}
