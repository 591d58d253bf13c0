package io.clusterboot.spring.autoconfigure.bucket4j;

import io.clusterboot.internal.spring.feature.FeatureProperties;

/** {@link FeatureProperties} for rate limits. */
final class RateLimitPropertyNames implements FeatureProperties {

	@Override
	public Class<? extends Record> names() {
		return Names.class;
	}

	private record Names(ClusterBucket4jProperties bucket4j) {
	}

}
