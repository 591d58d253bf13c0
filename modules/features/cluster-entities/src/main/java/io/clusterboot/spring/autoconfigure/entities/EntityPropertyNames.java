package io.clusterboot.spring.autoconfigure.entities;

import io.clusterboot.internal.spring.feature.FeatureProperties;

/** {@link FeatureProperties} for entities. */
final class EntityPropertyNames implements FeatureProperties {

	@Override
	public Class<? extends Record> names() {
		return Names.class;
	}

	private record Names(ClusterEntityProperties entities) {
	}

}
