package io.clusterboot.spring.observation;

import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver.OutgoingMessage;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation.Context;
import org.jspecify.annotations.Nullable;

/**
 * The low cardinality key values of an observation, kept as its convention returns them.
 * A plain {@link Context} copies them into a map and sorts them again, both at its start
 * and at its end, which takes an eighth of the time of a one-way message.
 */
final class SortedKeyValues {

	private volatile KeyValues values = KeyValues.empty();

	private synchronized void add(KeyValues added) {
		if (!this.values.equals(added)) {
			this.values = this.values.and(added);
		}
	}

	private synchronized void remove(String key) {
		this.values = KeyValues.of(this.values.stream().filter((value) -> !value.getKey().equals(key)).toList());
	}

	private @Nullable KeyValue find(String key) {
		return this.values.stream().filter((value) -> value.getKey().equals(key)).findAny().orElse(null);
	}

	/** The context of a message that is sent. */
	static final class SendContext extends ClusterSendContext {

		private final SortedKeyValues tags = new SortedKeyValues();

		SendContext(OutgoingMessage message) {
			super(message);
		}

		@Override
		public Context addLowCardinalityKeyValue(KeyValue value) {
			return addLowCardinalityKeyValues(KeyValues.of(value));
		}

		@Override
		public Context addLowCardinalityKeyValues(KeyValues values) {
			this.tags.add(values);
			return this;
		}

		@Override
		public Context removeLowCardinalityKeyValue(String key) {
			this.tags.remove(key);
			return this;
		}

		@Override
		public KeyValues getLowCardinalityKeyValues() {
			return this.tags.values;
		}

		@Override
		public @Nullable KeyValue getLowCardinalityKeyValue(String key) {
			return this.tags.find(key);
		}

	}

	/** The context of a message that is handled. */
	static final class HandleContext extends ClusterHandleContext {

		private final SortedKeyValues tags = new SortedKeyValues();

		HandleContext(IncomingMessage message) {
			super(message);
		}

		@Override
		public Context addLowCardinalityKeyValue(KeyValue value) {
			return addLowCardinalityKeyValues(KeyValues.of(value));
		}

		@Override
		public Context addLowCardinalityKeyValues(KeyValues values) {
			this.tags.add(values);
			return this;
		}

		@Override
		public Context removeLowCardinalityKeyValue(String key) {
			this.tags.remove(key);
			return this;
		}

		@Override
		public KeyValues getLowCardinalityKeyValues() {
			return this.tags.values;
		}

		@Override
		public @Nullable KeyValue getLowCardinalityKeyValue(String key) {
			return this.tags.find(key);
		}

	}

}
