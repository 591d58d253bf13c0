package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the rate limits of each {@link Quota}. They are exact only while the replicas
 * answer in time, so a count that a busy machine has disturbed is repeated.
 */
final class QuotaJournal {

	private static final Duration MAX_WAIT = Duration.ofSeconds(1);

	private final String name;

	private final Path file;

	QuotaJournal(String name, List<ClusterProcess> replicas) throws IOException {
		Path directory = Files.createDirectories(Path.of("target", "quotas").toAbsolutePath());
		this.name = name;
		this.file = Files.writeString(directory.resolve(name), "");
		replicas.forEach(
				(node) -> node.with("--clusterboot.bucket4j.enabled=true", "--" + Quota.JOURNAL + "=" + this.file));
	}

	Path file() {
		return this.file;
	}

	/** Sends five times the capacity to one bucket, from all replicas at once. */
	void assertExact(List<ClusterProcess> replicas) {
		AtomicInteger admitted = new AtomicInteger();
		Fleet.until(() -> {
			String path = "/quotas/" + UUID.randomUUID() + "/" + Quota.CAPACITY / 2 + "/1";
			AtomicBoolean inTime = new AtomicBoolean(true);
			admitted.set(0);
			Concurrently.run(IntStream.range(0, 10).<Executable>mapToObj((client) -> () -> {
				JsonNode answer = replicas.get(client % replicas.size()).get(path).orElse(null);
				if (answer == null || !answer.path("answeredInTime").asBoolean()) {
					inTime.set(false);
					return;
				}
				admitted.addAndGet(answer.path("admitted").asInt());
			}).toList());
			return inTime.get();
		}, Deployment.TIMEOUT, () -> "the replicas answer 5,000 requests in time");
		assertThat(admitted).as("admitted requests").hasValue(Quota.CAPACITY);
	}

	/** Empties buckets of each replica, and checks them after a rolling restart. */
	void assertEmptyAfter(Runnable restart, List<ClusterProcess> replicas) {
		List<String> keys = new ArrayList<>();
		while (keys.size() < 20) {
			keys.add(UUID.randomUUID().toString());
			admitted(replicas.get(0), keys.get(keys.size() - 1), Quota.CAPACITY);
		}
		restart.run();
		assertThat(keys).as("buckets that are full again")
			.filteredOn((key) -> admitted(replicas.get(0), key, 1) > 0)
			.isEmpty();
	}

	private static int admitted(ClusterProcess replica, String key, int tokens) {
		AtomicInteger admitted = new AtomicInteger();
		Fleet.until(() -> replica.get("/quotas/" + key + "/1/" + tokens).filter((answer) -> {
			admitted.set(answer.path("admitted").asInt());
			return answer.path("answeredInTime").asBoolean();
		}).isPresent(), Deployment.TIMEOUT, () -> "the owner of a bucket answers in time");
		return admitted.get();
	}

	/**
	 * No request with a new key was refused, or waited too long. The rule bounds the wait
	 * for other members, and counts it in ticks of the process that waits. So does this
	 * check, because no rule bounds the time for which a process itself stands still, as
	 * in a freeze or an overload.
	 */
	void audit() {
		int ticks = 0;
		List<String> lines = new AppendedLines(this.file).read().toList();
		for (String line : lines) {
			String[] fields = line.split(" ", 5);
			assertThat(fields[4]).as("outcome of %s", line).isEqualTo("admitted");
			ticks = Math.max(ticks, Integer.parseInt(fields[3]));
		}
		assertThat(lines).as("requests to rate limits").hasSizeGreaterThan(50);
		Fleet.assertWithin(this.name + ": longest wait of " + lines.size() + " requests to rate limits",
				Quota.TICK.multipliedBy(ticks), MAX_WAIT.plus(Fleet.ALLOWANCE));
	}

}
