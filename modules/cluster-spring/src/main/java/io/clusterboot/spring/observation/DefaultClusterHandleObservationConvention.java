package io.clusterboot.spring.observation;

import io.clusterboot.spring.observation.ClusterMessageObservation.HighCardinalityKeyNames;
import io.micrometer.common.KeyValues;

/**
 * Default {@link ClusterHandleObservationConvention}.
 */
public class DefaultClusterHandleObservationConvention implements ClusterHandleObservationConvention {

	/**
	 * Create a convention.
	 */
	public DefaultClusterHandleObservationConvention() {
	}

	@Override
	public String getName() {
		return "clusterboot.message.handle";
	}

	@Override
	public String getContextualName(ClusterHandleContext context) {
		return context.getMessage().handler() + " handle";
	}

	@Override
	public KeyValues getLowCardinalityKeyValues(ClusterHandleContext context) {
		return MessageKeyValues.of(context.getMessage().handler(), context.getMessage().type(), context.getError());
	}

	@Override
	public KeyValues getHighCardinalityKeyValues(ClusterHandleContext context) {
		return KeyValues.of(HighCardinalityKeyNames.PEER.withValue(context.peer));
	}

}
