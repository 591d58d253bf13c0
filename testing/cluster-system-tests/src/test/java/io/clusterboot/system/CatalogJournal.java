package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the records of each {@link Catalog}: no process reads a version whose successor
 * was evicted more than the {@link #BOUND} before.
 */
final class CatalogJournal {

	/** Shorter than the time until a member is removed, so that a cut needs the bound. */
	static final Duration BOUND = Duration.ofSeconds(3);

	private final Path file;

	private final AppendedLines lines;

	private final Map<Integer, List<Eviction>> evictionsOfArticle = new HashMap<>();

	private final Map<Long, Reader> readers = new HashMap<>();

	private final List<String> violations = new ArrayList<>();

	private Duration stalest = Duration.ZERO;

	private long reads;

	private long loads;

	/** Creates an empty file in {@code target/catalogs}. */
	CatalogJournal(String name) throws IOException {
		Path directory = Files.createDirectories(Path.of("target", "catalogs").toAbsolutePath());
		this.file = Files.writeString(directory.resolve(name), "");
		this.lines = new AppendedLines(this.file);
	}

	Path file() {
		return this.file;
	}

	/** Creates the table, and configures replicas that do not run yet. */
	void prepare(Database database, List<ClusterProcess> replicas) {
		database.execute("""
				CREATE TABLE article (id int PRIMARY KEY, version bigint DEFAULT 0);
				INSERT INTO article SELECT generate_series(0, %d)
				""".formatted(Catalog.COUNT - 1));
		replicas.forEach((node) -> node.with("--" + Catalog.JOURNAL + "=" + this.file,
				"--clusterboot.cache.names=" + Catalog.CACHE,
				"--clusterboot.cache.max-staleness=" + BOUND.toSeconds() + "s"));
	}

	/**
	 * Waits until some nodes have served most reads from their caches for longer than the
	 * bound, because a cache that is always cleared is never stale. Fails if a rule was
	 * broken so far.
	 */
	void awaitHits(List<ClusterProcess> nodes) {
		Instant recent = Instant.now();
		Fleet.until(() -> {
			assertNoViolation();
			return nodes.stream()
				.map((node) -> this.readers.get(node.pid()))
				.allMatch((reader) -> reader != null && reader.lastRead.isAfter(recent)
						&& reader.lastRead.isAfter(reader.lastCleared.plus(BOUND).plusSeconds(1)));
		}, Deployment.TIMEOUT, () -> "the caches of " + nodes + " keep their values in " + this.file);
	}

	/**
	 * Waits until some nodes have read for so long that a lost eviction would show. Fails
	 * if a rule was broken so far.
	 */
	void awaitReads(List<ClusterProcess> nodes) {
		Instant end = Instant.now().plus(BOUND).plusSeconds(1);
		Fleet.until(() -> {
			assertNoViolation();
			return nodes.stream()
				.map((node) -> this.readers.get(node.pid()))
				.allMatch((reader) -> reader != null && reader.lastRead.isAfter(end));
		}, Deployment.TIMEOUT, () -> nodes + " read their caches in " + this.file);
	}

	void assertNoViolation() {
		this.lines.read().forEach(this::onLine);
		assertThat(this.violations.stream().limit(10)).as("violations in %s", this.file).isEmpty();
	}

	void print(String what) {
		System.out.printf(
				"measured: %s: %d evictions, %d reads of the cache, %d loads, stalest read: %d ms (limit: %d ms)%n",
				what, this.evictionsOfArticle.values().stream().mapToInt(List::size).sum(), this.reads, this.loads,
				this.stalest.toMillis(), BOUND.toMillis());
	}

	private void onLine(String line) {
		String[] fields = line.split(" ", -1);
		Instant time = Instant.parse(fields[1]);
		switch (fields[2]) {
			case "evicted" ->
				this.evictionsOfArticle.computeIfAbsent(Integer.valueOf(fields[4]), (article) -> new ArrayList<>())
					.add(new Eviction(time, fields[3], Long.parseLong(fields[5])));
			case "read" -> onRead(Long.parseLong(fields[0]), time, fields);
			default -> this.violations.add(line);
		}
	}

	private void onRead(long process, Instant time, String[] fields) {
		Reader reader = this.readers.computeIfAbsent(process, (key) -> new Reader());
		List<Long> versions = Stream.of(fields[4].split(",", -1)).map(Long::valueOf).toList();
		int loaded = Integer.parseInt(fields[3]);
		reader.onRead(time, loaded > versions.size() / 2);
		this.reads += versions.size();
		this.loads += loaded;
		for (int article = 0; article < versions.size(); article++) {
			long version = versions.get(article);
			for (Eviction eviction : this.evictionsOfArticle.getOrDefault(article, List.of())) {
				if (eviction.version() > version) {
					Duration age = Duration.between(eviction.time(), time);
					this.stalest = (age.compareTo(this.stalest) > 0) ? age : this.stalest;
					if (age.compareTo(BOUND) > 0) {
						this.violations.add("%d reads version %d of article %d at %s, %d ms after %s".formatted(process,
								version, article, time, age.toMillis(), eviction));
					}
				}
			}
		}
	}

	/** A member has stored a version, and its eviction has returned at a time. */
	private record Eviction(Instant time, String member, long version) {
	}

	private static final class Reader {

		private Instant lastRead = Instant.EPOCH;

		private Instant lastCleared = Instant.EPOCH;

		private void onRead(Instant time, boolean wasCleared) {
			this.lastRead = time;
			this.lastCleared = wasCleared ? time : this.lastCleared;
		}

	}

	/** Writes the records of one process. */
	static final class Recorder {

		private final LineAppender file;

		Recorder(String file) throws IOException {
			this.file = new LineAppender(file);
		}

		void onEvicted(NodeAddress self, int article, long version) {
			append(Instant.now(), "evicted " + self + " " + article + " " + version);
		}

		/**
		 * Records the versions of all articles, none of which was read before the start.
		 */
		void onRead(Instant start, int loads, List<Long> versions) {
			append(start, "read " + loads + " " + join(versions.stream()));
		}

		void onFailed(RuntimeException failure) {
			append(Instant.now(), "failed " + failure.toString().replaceAll("\\R", " "));
		}

		private static String join(Stream<?> values) {
			return values.map(Object::toString).collect(Collectors.joining(","));
		}

		private void append(Instant time, String event) {
			this.file.append(time + " " + event);
		}

	}

}
