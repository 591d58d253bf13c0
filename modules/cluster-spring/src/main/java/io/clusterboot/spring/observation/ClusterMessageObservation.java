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
	 * Observation of a message without an answer. It ends when the message is on its way.
	 */
	SEND {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultClusterSendObservationConvention.class;
		}

	},

	/** Observation of an ask. It ends when the answer arrives or the ask fails. */
	ASK {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultClusterSendObservationConvention.class;
		}

	},

	/**
	 * Observation of a handler. It ends when the handler returns, or when the future that
	 * it returned completes.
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

	/** Keys with few different values, which are also tags of meters. */
	public enum LowCardinalityKeyNames implements KeyName {

		/** The name of the handler. */
		HANDLER {

			@Override
			public String asString() {
				return "clusterboot.message.handler";
			}

		},

		/** The name of the type of the payload on the wire. */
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

	/** Keys with many different values, which are on traces only. */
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
