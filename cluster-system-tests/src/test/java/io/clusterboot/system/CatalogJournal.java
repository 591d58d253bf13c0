package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.Member;
import io.clusterboot.NodeAddress;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the records of each {@link Catalog}: no process reads a version whose successor
 * was evicted more than the {@link #BOUND} before.
 * <p>
 * There is one exception. A group that has removed a running member cannot know its
 * evictions. For these, the bound begins when that member is back.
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

	private long excused;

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

	void assertNoViolation() {
		this.lines.read().forEach(this::onLine);
		assertThat(this.violations.stream().limit(10)).as("violations in %s", this.file).isEmpty();
	}

	void print(String what) {
		System.out.printf(
				"measured: %s: %d evictions, %d reads of the cache, %d loads, stalest read: %d ms (limit: %d ms), "
						+ "%d staler ones while the evicting member was removed%n",
				what, this.evictionsOfArticle.values().stream().mapToInt(List::size).sum(), this.reads, this.loads,
				this.stalest.toMillis(), BOUND.toMillis(), this.excused);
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
		List<Long> versions = Stream.of(fields[5].split(",", -1)).map(Long::valueOf).toList();
		int loaded = Integer.parseInt(fields[4]);
		reader.onRead(time, fields[3].isEmpty() ? List.of() : List.of(fields[3].split(",", -1)),
				loaded > versions.size() / 2);
		this.reads += versions.size();
		this.loads += loaded;
		for (int article = 0; article < versions.size(); article++) {
			long version = versions.get(article);
			for (Eviction eviction : this.evictionsOfArticle.getOrDefault(article, List.of())) {
				if (eviction.version() > version) {
					Duration age = Duration.between(reader.knowsSince(eviction), time);
					this.stalest = (age.compareTo(this.stalest) > 0) ? age : this.stalest;
					if (age.compareTo(BOUND) > 0) {
						this.violations.add("%d reads version %d of article %d at %s, %d ms after %s".formatted(process,
								version, article, time, age.toMillis(), eviction));
					}
					else if (eviction.time().plus(BOUND).isBefore(time)) {
						this.excused++;
					}
				}
			}
		}
	}

	/** A member has stored a version, and its eviction has returned at a time. */
	private record Eviction(Instant time, String member, long version) {
	}

	/**
	 * Between two reads, and at the second one, the group of a reader had these members.
	 */
	private record Period(Instant from, Instant to, Set<String> members) {
	}

	private static final class Reader {

		private final List<Period> periods = new ArrayList<>();

		private Instant lastRead = Instant.EPOCH;

		private Instant lastCleared = Instant.EPOCH;

		private void onRead(Instant time, List<String> members, boolean wasCleared) {
			this.periods.add(new Period(this.lastRead, time, new HashSet<>(members)));
			this.lastRead = time;
			this.lastCleared = wasCleared ? time : this.lastCleared;
		}

		/** Returns when the bound begins for an eviction. */
		private Instant knowsSince(Eviction eviction) {
			Instant since = eviction.time();
			for (Period period : this.periods) {
				// A node that is in no group must clear its caches.
				boolean isRemoved = !period.members().isEmpty() && !period.members().contains(eviction.member());
				if (isRemoved && !since.isBefore(period.from()) && since.isBefore(period.to())) {
					since = period.to();
				}
			}
			return since;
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
		void onRead(Instant start, List<Member> members, int loads, List<Long> versions) {
			append(start, "read " + join(members.stream().map(Member::address)) + " " + loads + " "
					+ join(versions.stream()));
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
