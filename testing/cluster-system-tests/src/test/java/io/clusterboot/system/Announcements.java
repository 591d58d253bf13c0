package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the records of all {@link Announcer Announcers}: a subscriber receives once and
 * in order what is published after it is ready, or is notified of a gap at the place of
 * the loss.
 */
final class Announcements {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private final Path file;

	private final AppendedLines lines;

	private final List<String> topics;

	private final Map<String, Long> processOfNode = new HashMap<>();

	/** The number of messages that each publisher has published. */
	private final Map<Party, Long> published = new HashMap<>();

	private final List<ClusterProcess> bystanders = new ArrayList<>();

	private final Set<Party> ready = new HashSet<>();

	private final Set<Long> refused = new HashSet<>();

	private final Set<Long> stopping = new HashSet<>();

	private final Map<Route, Progress> routes = new HashMap<>();

	private final List<String> violations = new ArrayList<>();

	private final List<Route> gaps = new ArrayList<>();

	private long received;

	/**
	 * Creates an empty file in {@code target/announcements}.
	 * @param topics the topics of the announcers of each process
	 */
	Announcements(String name, String... topics) throws IOException {
		Path directory = Files.createDirectories(Path.of("target", "announcements").toAbsolutePath());
		this.file = Files.writeString(directory.resolve(name), "");
		this.lines = new AppendedLines(this.file);
		this.topics = List.of(topics);
	}

	Path file() {
		return this.file;
	}

	/** Returns the arguments that make a node publish and record. */
	String[] arguments() {
		return new String[] { "--" + Announcer.FILE + "=" + this.file,
				"--" + EventAnnouncer.ENABLED + "=" + this.topics.contains(EventAnnouncer.TOPIC) };
	}

	/**
	 * Lets gaps name a member that never publishes, as a subscriber that was cut off
	 * cannot know that. They count as gaps, and excuse no loss.
	 */
	void addBystander(ClusterProcess node) {
		this.bystanders.add(node);
	}

	/** Expects the process of a node to receive nothing further. */
	void onStopping(ClusterProcess node) {
		read();
		this.stopping.add(node.pid());
	}

	/**
	 * Waits until nodes have received new messages from each other, and all messages of
	 * the other processes or a gap in their place. Fails if a rule was broken so far.
	 */
	void awaitDelivery(List<ClusterProcess> nodes) {
		List<Party> parties = nodes.stream()
			.flatMap((node) -> this.topics.stream().map((topic) -> new Party(node.pid(), topic)))
			.toList();
		Fleet.until(() -> read().ready.containsAll(parties) && this.published.keySet().containsAll(parties), TIMEOUT,
				() -> parties + " are ready, not only " + this.ready);
		Map<Party, Long> before = Map.copyOf(this.published);
		Fleet.until(() -> read().outstanding(parties, before).isEmpty(), TIMEOUT,
				() -> "the delivery of " + outstanding(parties, before) + " in " + this.file);
	}

	private List<String> outstanding(List<Party> parties, Map<Party, Long> before) {
		List<String> outstanding = new ArrayList<>();
		for (Party subscriber : parties) {
			before.forEach((publisher, count) -> {
				if (publisher.topic().equals(subscriber.topic())) {
					Progress progress = progress(subscriber, publisher.process());
					if (parties.contains(publisher) ? progress.last < count : progress.hasLostSilently(count)) {
						outstanding.add("%d messages of %s, of which %d has received up to number %d".formatted(count,
								publisher, subscriber.process(), progress.last));
					}
				}
			});
		}
		return outstanding;
	}

	/** Waits until a node that has left can no longer publish. */
	void awaitRefusal(ClusterProcess node) {
		Fleet.until(() -> read().refused.contains(node.pid()), TIMEOUT, () -> node + " refuses to publish");
	}

	/** Waits until each subscriber has been notified of a gap of a process. */
	void awaitGap(List<ClusterProcess> subscribers, long publisher) {
		Fleet.until(
				() -> read().gaps.stream()
					.filter((gap) -> gap.publisher() == publisher)
					.map((gap) -> gap.subscriber().process())
					.collect(Collectors.toSet())
					.containsAll(subscribers.stream().map(ClusterProcess::pid).toList()),
				TIMEOUT, () -> subscribers + " are notified of a gap of " + publisher + ": " + this.gaps);
	}

	void forgetGaps() {
		read().gaps.clear();
	}

	/** Asserts that no process was notified of a gap before it began to stop. */
	void assertNoGap() {
		assertThat(read().gaps).as("gaps in %s", this.file).isEmpty();
	}

	void print(String what) {
		System.out.printf("measured: %s: %d messages published, %d received, %d gaps%n", what,
				read().published.values().stream().mapToLong(Long::longValue).sum(), this.received, this.gaps.size());
	}

	private Announcements read() {
		this.lines.read().forEach(this::onLine);
		assertThat(this.violations.stream().limit(10)).as("violations in %s", this.file).isEmpty();
		return this;
	}

	private void onLine(String line) {
		String[] fields = line.split(" ", -1);
		Party party = new Party(Long.parseLong(fields[0]), fields[1]);
		switch (fields[2]) {
			case "is" -> this.processOfNode.put(fields[3], party.process());
			case "ready" -> this.ready.add(party);
			case "refused" -> this.refused.add(party.process());
			case "next" -> onPublished(party, Long.parseLong(fields[3]));
			case "received" -> onReceived(party, Long.parseLong(fields[3]), Long.parseLong(fields[4]), line);
			case "gap" -> onGap(party, fields[3], line);
			default -> this.violations.add(line);
		}
	}

	private void onPublished(Party publisher, long next) {
		this.published.put(publisher, next);
		for (Party subscriber : this.ready) {
			if (subscriber.topic().equals(publisher.topic())) {
				Progress progress = progress(subscriber, publisher.process());
				progress.firstDue = Math.min(progress.firstDue, next);
			}
		}
	}

	private void onReceived(Party subscriber, long publisher, long number, String line) {
		Progress progress = progress(subscriber, publisher);
		if (number <= progress.last) {
			this.violations.add(line + " is repeated or late: it follows " + progress.last);
		}
		else if (progress.hasLostSilently(number)) {
			this.violations.add(line + " follows " + progress.last + " without a gap");
		}
		progress.last = number;
		progress.hasGap = false;
		this.received++;
	}

	private void onGap(Party subscriber, String node, String line) {
		Long publisher = this.bystanders.stream()
			.filter((bystander) -> node.startsWith(bystander.address() + "#"))
			.map(ClusterProcess::pid)
			.findFirst()
			.orElse(this.processOfNode.get(node));
		if (publisher == null) {
			this.violations.add(line + " names no publisher");
			return;
		}
		progress(subscriber, publisher).hasGap = true;
		// A node whose start is slow names itself, because its subscription is late.
		if (!this.stopping.contains(subscriber.process()) && publisher != subscriber.process()) {
			this.gaps.add(new Route(subscriber, publisher));
		}
	}

	private Progress progress(Party subscriber, long publisher) {
		return this.routes.computeIfAbsent(new Route(subscriber, publisher), (route) -> new Progress());
	}

	private record Party(long process, String topic) {
	}

	private record Route(Party subscriber, long publisher) {
	}

	private static final class Progress {

		/** The first message that was published after the subscriber was ready. */
		private long firstDue = Long.MAX_VALUE;

		private long last = -1;

		/** Whether a gap has followed the last message. */
		private boolean hasGap;

		/** Returns whether a message before a number is missing without a gap. */
		private boolean hasLostSilently(long number) {
			long expected = (this.last >= 0) ? this.last + 1 : this.firstDue;
			return !this.hasGap && expected < number;
		}

	}

}
