package io.clusterboot.spring.observation;

import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.spring.observation.ClusterMessageObservation.HighCardinalityKeyNames;
import io.clusterboot.spring.observation.ClusterMessageObservation.LowCardinalityKeyNames;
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
		IncomingMessage message = context.getMessage();
		// sorted by key, which saves sorting them
		return KeyValues.of(LowCardinalityKeyNames.FAILURE.withValue(FailureNames.of(context.getError())),
				LowCardinalityKeyNames.HANDLER.withValue(message.handler()),
				LowCardinalityKeyNames.TYPE.withValue(message.type()));
	}

	@Override
	public KeyValues getHighCardinalityKeyValues(ClusterHandleContext context) {
		return KeyValues.of(HighCardinalityKeyNames.PEER.withValue(context.peer));
	}

}
