package io.clusterboot.system;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * The part of a {@link Replica} that has rate limits, which {@link QuotaJournal} checks.
 */
@RestController
@ConditionalOnProperty(Quota.JOURNAL)
class Quota {

	static final String JOURNAL = "quota.journal";

	static final int CAPACITY = 1000;

	private static final BucketConfiguration DAILY = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(CAPACITY).refillIntervally(CAPACITY, Duration.ofDays(1)))
		.build();

	private static final BucketConfiguration BRIEF = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(1).refillGreedy(1, Duration.ofSeconds(1)))
		.build();

	private final ProxyManager<String> buckets;

	private final MeterRegistry meters;

	private final LineAppender journal;

	Quota(ProxyManager<String> buckets, MeterRegistry meters, Environment environment) throws IOException {
		this.buckets = buckets;
		this.meters = meters;
		this.journal = new LineAppender(environment.getRequiredProperty(JOURNAL));
	}

	/** Records the time of requests with new keys, which need the most messages. */
	@EventListener(ApplicationReadyEvent.class)
	void start() {
		Workload.startThread("quota", () -> {
			while (true) {
				Instant start = Instant.now();
				boolean admitted = this.buckets.getProxy(UUID.randomUUID().toString(), () -> BRIEF).tryConsume(1);
				this.journal.append(start + " " + Instant.now() + " " + admitted);
				LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
			}
		});
	}

	@GetMapping("/quotas/{key}/{requests}/{tokens}")
	Admissions request(@PathVariable String key, @PathVariable int requests, @PathVariable int tokens) {
		double substitutes = substitutes();
		int admitted = 0;
		for (int i = 0; i < requests; i++) {
			admitted += this.buckets.getProxy(key, () -> DAILY).tryConsume(tokens) ? 1 : 0;
		}
		return new Admissions(admitted, substitutes() == substitutes);
	}

	private double substitutes() {
		return this.meters.get("clusterboot.bucket4j.commands").tag("served", "substitute").functionCounter().count();
	}

	record Admissions(int admitted, boolean answeredInTime) {
	}

}
