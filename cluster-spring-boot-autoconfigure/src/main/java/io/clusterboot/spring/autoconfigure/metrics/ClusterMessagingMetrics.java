package io.clusterboot.spring.autoconfigure.metrics;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

import io.clusterboot.MemberLoad;
import io.clusterboot.messaging.MessageTraffic;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * {@link MeterBinder} for the messages of this member and for the load that this member
 * reports to other members.
 */
public class ClusterMessagingMetrics implements MeterBinder {

	private final Messenger messenger;

	private final Supplier<MemberLoad> load;

	/**
	 * Create new metrics.
	 * @param messenger the messenger whose messages are counted
	 * @param load supplies the current load of this member
	 */
	public ClusterMessagingMetrics(Messenger messenger, Supplier<MemberLoad> load) {
		this.messenger = messenger;
		this.load = load;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		for (Reason reason : Reason.values()) {
			FunctionCounter
				.builder("clusterboot.messages.undelivered", this.messenger,
						(messages) -> messages.undeliveredCount(reason))
				.description("Lost messages whose sender could not be notified")
				.tag("reason", reason.name())
				.baseUnit("messages")
				.register(registry);
		}
		traffic(registry, "clusterboot.messages.sent", MessageTraffic::sent,
				"Messages and answers sent to other members");
		traffic(registry, "clusterboot.messages.received", MessageTraffic::received,
				"Messages and answers received from other members");
		share(registry, "clusterboot.load.heap", MemberLoad::heapPermille, "Used share of the heap, smoothed");
		share(registry, "clusterboot.load.process.cpu", MemberLoad::processCpuPermille,
				"Share of all processors that this process uses, smoothed");
		share(registry, "clusterboot.load.system.cpu", MemberLoad::systemCpuPermille,
				"Share of all processors that the machine uses, smoothed");
		TimeGauge
			.builder("clusterboot.load.queue.delay", this.load, TimeUnit.MICROSECONDS,
					(latest) -> latest.get().queueDelayMicros())
			.description("Time that messages wait for their handler on this member, smoothed")
			.register(registry);
	}

	private void traffic(MeterRegistry registry, String name, ToLongFunction<MessageTraffic> count,
			String description) {
		FunctionCounter.builder(name, this.messenger, (messages) -> count.applyAsLong(messages.totalTraffic()))
			.description(description)
			.baseUnit("messages")
			.register(registry);
	}

	private void share(MeterRegistry registry, String name, ToDoubleFunction<MemberLoad> permille, String description) {
		Gauge.builder(name, this.load, (latest) -> permille.applyAsDouble(latest.get()) / 1000)
			.description(description)
			.register(registry);
	}

}
