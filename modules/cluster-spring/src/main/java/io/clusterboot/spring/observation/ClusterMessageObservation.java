package io.clusterboot.spring.observation;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/**
 * The observations of messages between members.
 */
public enum ClusterMessageObservation implements ObservationDocumentation {

	/**
	 * Observation of a message without an answer. The observation ends when the message
	 * is on its way.
	 */
	SEND {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultClusterSendObservationConvention.class;
		}

	},

	/**
	 * Observation of an ask. The observation ends when the answer arrives or the ask
	 * fails.
	 */
	ASK {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultClusterSendObservationConvention.class;
		}

	},

	/**
	 * Observation of a handler. The observation ends when the handler returns, or when
	 * the handler's future completes.
	 */
	HANDLE {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultClusterHandleObservationConvention.class;
		}

	};

	@Override
	public KeyName[] getLowCardinalityKeyNames() {
		return LowCardinalityKeyNames.values();
	}

	@Override
	public KeyName[] getHighCardinalityKeyNames() {
		return HighCardinalityKeyNames.values();
	}

	@Override
	public String getPrefix() {
		return "clusterboot.message";
	}

	/**
	 * Names of the tags that have few different values, and appear on both meters and
	 * traces.
	 */
	public enum LowCardinalityKeyNames implements KeyName {

		/** The name of the handler. */
		HANDLER {

			@Override
			public String asString() {
				return "clusterboot.message.handler";
			}

		},

		/** The name under which the payload's type is sent. */
		TYPE {

			@Override
			public String asString() {
				return "clusterboot.message.type";
			}

		},

		/** The reason why the message was not delivered or handled; "none" if it was. */
		FAILURE {

			@Override
			public String asString() {
				return "clusterboot.message.failure";
			}

		}

	}

	/** Names of the tags that have many different values, and appear only on traces. */
	public enum HighCardinalityKeyNames implements KeyName {

		/** The address of the other member. */
		PEER {

			@Override
			public String asString() {
				return "clusterboot.message.peer";
			}

		}

	}

}
