package io.clusterboot.spring.autoconfigure.cache;

import io.clusterboot.internal.spring.feature.FeatureProperties;

/** {@link FeatureProperties} for caches and Hibernate. */
final class CachePropertyNames implements FeatureProperties {

	@Override
	public Class<? extends Record> names() {
		return Names.class;
	}

	private record Names(ClusterCacheProperties cache, Switch hibernate) {
	}

}
