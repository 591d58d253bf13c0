package io.clusterboot.spring.observation;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver.OutgoingMessage;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation.Context;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the contexts of {@link SortedKeyValues} behave like that of Micrometer.
 */
class SortedKeyValuesTests {

	private static final NodeId MEMBER = new NodeId(new NodeAddress("127.0.0.1", 7946), 1);

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void randomChangesHaveTheSameResult(long seed) {
		Random random = new Random(seed);
		Context plain = new Context();
		List<Context> sorted = List.of(
				new SortedKeyValues.SendContext(new OutgoingMessage(MEMBER, "h", "t", false, Map.of())),
				new SortedKeyValues.HandleContext(new IncomingMessage("", "t", MEMBER, "h", Map.of())));
		for (int step = 0; step < 200; step++) {
			KeyValue one = KeyValue.of("key" + random.nextInt(4), "value" + random.nextInt(2));
			KeyValue other = KeyValue.of("key" + random.nextInt(4), "value" + random.nextInt(2));
			Consumer<Context> change = switch (random.nextInt(4)) {
				case 0 -> (context) -> context.addLowCardinalityKeyValue(one);
				case 1 -> (context) -> context.addLowCardinalityKeyValues(KeyValues.of(one, other));
				case 2 -> (context) -> context.removeLowCardinalityKeyValue(one.getKey());
				default -> (context) -> context.removeLowCardinalityKeyValues(one.getKey(), other.getKey());
			};
			change.accept(plain);
			for (Context context : sorted) {
				change.accept(context);
				assertThat(context.getAllKeyValues()).isEqualTo(plain.getAllKeyValues());
				assertThat(context.getLowCardinalityKeyValue(other.getKey()))
					.isEqualTo(plain.getLowCardinalityKeyValue(other.getKey()));
			}
		}
	}

	@Test
	void micrometerHasNoFurtherMethodForThem() {
		assertThat(Context.class.getMethods()).filteredOn((method) -> method.getName().contains("LowCardinality"))
			.hasSize(6);
	}

}
