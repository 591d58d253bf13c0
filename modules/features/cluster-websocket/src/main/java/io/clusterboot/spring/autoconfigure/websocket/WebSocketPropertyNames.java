package io.clusterboot.spring.autoconfigure.websocket;

import io.clusterboot.internal.spring.feature.FeatureProperties;

/** {@link FeatureProperties} for WebSocket. */
final class WebSocketPropertyNames implements FeatureProperties {

	@Override
	public Class<? extends Record> names() {
		return Names.class;
	}

	private record Names(ClusterWebSocketProperties websocket) {
	}

}
