package io.clusterboot.system;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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

	/** The step in which rate limits count the silence of a member. */
	static final Duration TICK = Duration.ofMillis(50);

	/** Far beyond the limit. A request that never ends must get a record too. */
	private static final int MAX_TICKS = 200;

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
				FutureTask<Boolean> request = new FutureTask<>(
						() -> this.buckets.getProxy(UUID.randomUUID().toString(), () -> BRIEF).tryConsume(1));
				Workload.startThread("quota-request", request);
				String result = await(request);
				this.journal.append(start + " " + Instant.now() + " " + result);
				LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
			}
		});
	}

	/**
	 * Returns the ticks for which a request has waited, and its outcome. A pause of this
	 * process is one tick, however long it is.
	 */
	static String await(Future<Boolean> request) {
		int ticks = 0;
		while (ticks < MAX_TICKS) {
			try {
				return ticks + (request.get(TICK.toMillis(), TimeUnit.MILLISECONDS) ? " admitted" : " refused");
			}
			catch (TimeoutException ex) {
				ticks++;
			}
			catch (ExecutionException | InterruptedException ex) {
				return ticks + " " + ex.toString().replaceAll("\\R", " ");
			}
		}
		return ticks + " unanswered";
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
