package io.clusterboot.spring.autoconfigure.integration;

import io.clusterboot.internal.spring.feature.FeatureProperties;

/** {@link FeatureProperties} for Spring Integration. */
final class IntegrationPropertyNames implements FeatureProperties {

	@Override
	public Class<? extends Record> names() {
		return Names.class;
	}

	private record Names(Switch integration) {
	}

}
