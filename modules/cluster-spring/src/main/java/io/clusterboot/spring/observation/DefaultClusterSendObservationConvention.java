package io.clusterboot.spring.observation;

import io.clusterboot.spring.observation.ClusterMessageObservation.HighCardinalityKeyNames;
import io.micrometer.common.KeyValues;

/**
 * Default {@link ClusterSendObservationConvention}.
 */
public class DefaultClusterSendObservationConvention implements ClusterSendObservationConvention {

	private final String name;

	/**
	 * Create a convention for messages without an answer.
	 */
	public DefaultClusterSendObservationConvention() {
		this("clusterboot.message.send");
	}

	/**
	 * Create a convention.
	 * @param name the name of the observations
	 */
	public DefaultClusterSendObservationConvention(String name) {
		this.name = name;
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public String getContextualName(ClusterSendContext context) {
		return context.getMessage().handler() + (context.getMessage().ask() ? " ask" : " send");
	}

	@Override
	public KeyValues getLowCardinalityKeyValues(ClusterSendContext context) {
		return MessageKeyValues.of(context.getMessage().handler(), context.getMessage().type(), context.getError());
	}

	@Override
	public KeyValues getHighCardinalityKeyValues(ClusterSendContext context) {
		return KeyValues.of(HighCardinalityKeyNames.PEER.withValue(context.peer));
	}

}
