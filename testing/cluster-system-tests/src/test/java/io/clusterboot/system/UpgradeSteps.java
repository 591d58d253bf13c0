package io.clusterboot.system;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.clusterboot.manual.Release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

/**
 * The list of what this build may remove or change of the release, each entry with its
 * step in the changelog. See {@code docs/internals/releasing.md}.
 */
final class UpgradeSteps {

	private static final String FILE = ".ci/upgrade-steps.txt";

	/** An entry also names the parts of a name, which follow one of these characters. */
	private static final String SEPARATORS = "#(: ";

	private final List<Entry> entries = new ArrayList<>();

	/** Fails if the list is malformed, or has a step that the changelog lacks. */
	UpgradeSteps(String list, String changelog) {
		List<String> titles = titles(changelog);
		boolean hasStep = false;
		for (String line : list.lines().map(String::strip).toList()) {
			if (line.startsWith("[") && line.endsWith("]")) {
				assertThat(titles).as("upgrade steps in CHANGELOG.md since %s", Release.VERSION)
					.contains(plain(line.substring(1, line.length() - 1)));
				hasStep = true;
			}
			else if (!line.isEmpty() && !line.startsWith("#")) {
				assertThat(hasStep).as("'%s' in %s follows the [title] of a step", line, FILE).isTrue();
				this.entries.add(Entry.parse(line));
			}
		}
	}

	static UpgradeSteps read() {
		return new UpgradeSteps(Build.PRESENT.read(FILE), Build.PRESENT.read("CHANGELOG.md"));
	}

	private static List<String> titles(String changelog) {
		List<String> titles = new ArrayList<>();
		boolean inSteps = false;
		for (String line : Release.changesSince(changelog)) {
			if (line.matches("#{1,3} .*")) {
				inSteps = line.equals("### Upgrade steps");
			}
			else if (inSteps && line.startsWith("#### ")) {
				titles.add(plain(line.substring("#### ".length())));
			}
		}
		return titles;
	}

	private static String plain(String title) {
		return title.replace("`", "").strip();
	}

	boolean covers(Kind kind, String change) {
		return entries(kind).anyMatch((entry) -> entry.covers(change));
	}

	/**
	 * Asserts that each change has an entry, and each entry of the kind a change.
	 * @param changes all changes of that kind
	 */
	void assertListsExactly(Kind kind, Collection<String> changes) {
		assertSoftly((softly) -> {
			softly.assertThat(unlisted(kind, changes))
				.as("what this build removes or changes. Restore it, or add it to %s with its step", FILE)
				.isEmpty();
			softly.assertThat(entries(kind).filter((entry) -> changes.stream().noneMatch(entry::covers)).toList())
				.as("entries of %s that match no change. Remove them", FILE)
				.isEmpty();
		});
	}

	/** Returns the entries that the list lacks for some changes. */
	private List<String> unlisted(Kind kind, Collection<String> changes) {
		return changes.stream()
			.filter((change) -> !covers(kind, change))
			.map((change) -> kind + " " + change)
			.distinct()
			.sorted()
			.toList();
	}

	private Stream<Entry> entries(Kind kind) {
		return this.entries.stream().filter((entry) -> entry.kind() == kind);
	}

	/** The first word of an entry. One comparison checks each kind. */
	enum Kind {

		API, ARTIFACT, PROPERTY, ENDPOINT, HEALTH, METER, OPTION, FIELD, CHART;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	private record Entry(Kind kind, String name) {

		static Entry parse(String line) {
			return Stream.of(Kind.values())
				.filter((kind) -> line.startsWith(kind + " "))
				.map((kind) -> new Entry(kind, line.substring(line.indexOf(' ')).strip()))
				.findFirst()
				.orElseThrow(() -> new AssertionError(
						"'%s' in %s is not one of %s with a name".formatted(line, FILE, List.of(Kind.values()))));
		}

		boolean covers(String change) {
			return change.equals(this.name)
					|| (change.startsWith(this.name) && SEPARATORS.indexOf(change.charAt(this.name.length())) >= 0);
		}

		@Override
		public String toString() {
			return this.kind + " " + this.name;
		}

	}

}
