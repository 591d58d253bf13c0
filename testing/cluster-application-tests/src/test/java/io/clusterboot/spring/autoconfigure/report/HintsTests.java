package io.clusterboot.spring.autoconfigure.report;

import java.time.Duration;
import java.util.List;

import io.clusterboot.testsupport.Patience;
import io.github.bucket4j.Bucket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.CLUSTER;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.openIds;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.remedy;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the items that a correct application may also have, and that they fail no strict
 * start.
 */
@Tag("slow")
@Tag("patient")
class HintsTests {

	private static final String STRICT = "clusterboot.replica-report.strict=true";

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(CLUSTER)
		.withPropertyValues("clusterboot.port=0");

	private final ApplicationContextRunner limiting = this.runner.withBean(Limits.class)
		.withBean(CaffeineCacheManager.class, CaffeineCacheManager::new)
		.withPropertyValues("bucket4j.filters[0].url=.*", "bucket4j.filters[1].cacheName=logins",
				"bucket4j.methods[0].cache-name=searches");

	static List<String> hintIds(ApplicationContext context) {
		return report(context).hints().stream().flatMap((group) -> group.ids().stream()).toList();
	}

	@Test
	void namesEachFormOfAHandlerOfServerSentEvents() {
		ApplicationContextRunner streams = this.runner.withBean(Positions.class)
			.withBean(Prices.class)
			.withPropertyValues(STRICT);
		streams.run((context) -> {
			assertThat(hintIds(context)).map((id) -> id.replace("sse:" + HintsTests.class.getName() + "$", ""))
				.containsExactlyInAnyOrder("Positions.emitter", "Positions.wrapped", "Positions.events",
						"Positions.text", "Positions.declared", "Prices.all");
			assertThat(report(context).hints().get(0).remedy()).contains("Server-Sent Events on any member");
		});
		streams.withPropertyValues("clusterboot.replica-report.accepted=sse:*").run((context) -> {
			assertThat(hintIds(context)).isEmpty();
			assertThat(report(context).accepted()).hasSize(6);
		});
	}

	@ParameterizedTest
	@CsvSource({ "true,,1", ",true,1", "false,true,0", ",,0" })
	void readsTheRepublicationAsSpringModulithDoes(String present, String former, int hints) {
		ApplicationContextRunner modulith = this.runner.withPropertyValues(STRICT);
		if (present != null) {
			modulith = modulith
				.withPropertyValues("spring.modulith.events.republish-outstanding-events-on-restart=" + present);
		}
		if (former != null) {
			modulith = modulith.withPropertyValues("spring.modulith.republish-outstanding-events-on-restart=" + former);
		}
		modulith
			.run((context) -> assertThat(hintIds(context)).filteredOn("modulith-republication"::equals).hasSize(hints));
	}

	@Test
	void doesNotAdviseToCoverACacheOfBuckets() {
		this.limiting.run((context) -> {
			useCaches(context);
			assertThat(remedy(context, "cache:prices")).isEqualTo("Set `clusterboot.cache.names=prices`");
			assertThat(openIds(context)).filteredOn((id) -> !id.equals("cache:prices"))
				.containsExactly("cache:buckets", "cache:logins", "cache:mails", "cache:quotas", "cache:searches")
				.allSatisfy((id) -> assertThat(remedy(context, id)).startsWith("Do not list it")
					.contains("`clusterboot.bucket4j.enabled=true`"));
		});
	}

	@Test
	void namesACacheOfBucketsAlthoughItIsCovered() {
		this.limiting.withPropertyValues(STRICT, "clusterboot.cache.names=*").run((context) -> {
			// The join clears the caches, and can remove the bucket that reveals "mails".
			await().atMost(Patience.LIMIT).untilAsserted(() -> {
				useCaches(context);
				assertThat(hintIds(context)).containsExactly("cache:buckets", "cache:logins", "cache:mails",
						"cache:quotas", "cache:searches");
			});
			assertThat(openIds(context)).isEmpty();
		});
	}

	private static void useCaches(ApplicationContext context) {
		CacheManager caches = context.getBean(CacheManager.class);
		List.of("buckets", "logins", "searches", "quotas").forEach(caches::getCache);
		caches.getCache("mails").get("ann", Limits::newBucket);
		caches.getCache("prices").get("tea", () -> 1);
	}

	@EnableCaching
	static class Limits {

		@Cacheable("quotas")
		public Bucket quota(String user) {
			return newBucket();
		}

		static Bucket newBucket() {
			return Bucket.builder().addLimit((limit) -> limit.capacity(1).refillGreedy(1, Duration.ofDays(1))).build();
		}

	}

	interface PositionApi {

		@GetMapping(path = "/declared", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
		Flux<String> declared();

	}

	@RestController
	static class Positions implements PositionApi {

		@GetMapping("/emitter")
		SseEmitter emitter() {
			return noHandler();
		}

		@GetMapping("/wrapped")
		ResponseEntity<SseEmitter> wrapped() {
			return ResponseEntity.ok(noHandler());
		}

		@GetMapping("/events")
		Mono<ResponseEntity<Flux<ServerSentEvent<String>>>> events() {
			return Mono.empty();
		}

		@GetMapping(path = "/text", produces = "text/event-stream;charset=UTF-8")
		Flux<String> text() {
			return Flux.empty();
		}

		@Override
		public Flux<String> declared() {
			return Flux.empty();
		}

		@GetMapping("/list")
		Flux<String> list() {
			return Flux.empty();
		}

		SseEmitter noHandler() {
			return new SseEmitter();
		}

	}

	@RestController
	@RequestMapping(path = "/prices", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	static class Prices {

		@GetMapping
		Flux<String> all() {
			return Flux.empty();
		}

		@GetMapping(path = "/tea", produces = MediaType.APPLICATION_JSON_VALUE)
		String one() {
			return "1";
		}

	}

}
