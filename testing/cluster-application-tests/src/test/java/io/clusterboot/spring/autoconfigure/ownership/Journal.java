package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.testsupport.Patience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Counts what the beans of one application have done. */
public final class Journal {

	private final Map<String, Integer> counts = new ConcurrentHashMap<>();

	public void add(String entry) {
		this.counts.merge(entry, 1, Integer::sum);
	}

	public int count(String entry) {
		return this.counts.getOrDefault(entry, 0);
	}

	public Set<String> entries() {
		return Set.copyOf(this.counts.keySet());
	}

	public void awaitEntries(String... entries) {
		await().pollInterval(Duration.ofMillis(10))
			.atMost(Patience.or(Duration.ofSeconds(20)))
			.untilAsserted(() -> assertThat(entries()).contains(entries));
	}

	/** Waits until something has happened three more times. */
	public void awaitMore(String entry) {
		int before = count(entry);
		await(entry).pollInterval(Duration.ofMillis(10))
			.atMost(Patience.or(Duration.ofSeconds(20)))
			.until(() -> count(entry) >= before + 3);
	}

}
