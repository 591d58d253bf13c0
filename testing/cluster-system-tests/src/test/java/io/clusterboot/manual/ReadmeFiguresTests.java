package io.clusterboot.manual;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares each figure of the README with the table that it comes from.
 */
class ReadmeFiguresTests {

	private static final Pattern NUMBER = Pattern.compile("\\d+(?:[,.]\\d+)*");

	/** Blocks of code, code within a line, and the definitions of links. */
	private static final Pattern NOT_PROSE = Pattern.compile("(?s)```.*?```|`[^`\\n]*`|]: \\S*");

	/** A number with a unit, or one that is too large for a version or a port. */
	private static final Pattern QUANTITY = Pattern
		.compile("\\d+ ?(%|([µunm]?s|min|[KMG]i?B|(second|minute|time)s?|thousand|million|(\\w+ )?per)\\b)|\\d,\\d{3}");

	@Test
	void eachRatioIsThatOfItsTable() throws IOException {
		Table membership = Table.read("docs/measurements/membership.md", "5 members");
		Table machines = Table.read("docs/measurements/membership.md", "On other machines");
		Table discovery = Table.read("docs/measurements/discovery.md", "Results");
		Table redis = Table.read("docs/measurements/benchmarks.md", "Against Redis");
		Table locks = Table.read("docs/measurements/benchmarks.md", "On other machines");
		Table hazelcast = Table.read("docs/measurements/benchmarks.md", "Against Hazelcast");
		Table start = Table.read("docs/measurements/start-up.md", "Results");
		assertThat(Table.read("README.md", "Figures").rows().stream().skip(2))
			.map((row) -> List.of(row.get(0), row.get(2), row.get(3)))
			.containsExactly(row("time to remove a killed member", membership.number("crash: removed", "ratio")),
					row("time to form a cluster of five", machines.number("form", "lowest"),
							machines.number("form", "highest")),
					row("processor time of an idle member", machines.number("idle", "lowest"),
							machines.number("idle", "highest")),
					row("failed requests after a kill",
							discovery.number("kill", "Cluster Boot") / discovery.number("kill", "Eureka, shortest")),
					row("time to take and release a lock", locks.number("free lock", "lowest"),
							locks.number("free lock", "highest")),
					row("time until an event has reached two members", redis.number("one event", "ratio")),
					row("time to check a rate limit", redis.number("rate limit, µs", "ratio")),
					row("time to call another member", redis.number("exchange call, µs", "ratio")),
					row("time to call an entity", hazelcast.number("entity call, µs", "ratio")),
					row("start time of a web application",
							1 + start.number("time", "added") / start.number("time", "`plain`")));
	}

	@Test
	void theOnlyOtherFiguresAreTheGuaranteedWaits() throws IOException {
		Table waits = Table.read("docs/concepts/guarantees.md", "By topology");
		String prose = NOT_PROSE.matcher(Files.readString(Project.ROOT.resolve("README.md"))).replaceAll("");
		assertThat(QUANTITY.matcher(prose).results().map(MatchResult::group)).containsExactly(
				rounded(waits.number("the leader fails", "two seed nodes")) + " s",
				rounded(waits.number("all members start after a crash", "a witness")) + " s");
	}

	private static List<String> row(String measure, double ratio) {
		return List.of(measure, rounded(ratio), (ratio < 1) ? "win" : "loss");
	}

	private static List<String> row(String measure, double lowest, double highest) {
		assertThat(1.0).as("the range of '%s'", measure).isBetween(lowest, highest);
		return List.of(measure, rounded(lowest) + " to " + rounded(highest), "either");
	}

	private static String rounded(double value) {
		return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
	}

	/** The first table below a heading, with its header and the rule below that. */
	private record Table(List<List<String>> rows) {

		static Table read(String page, String heading) throws IOException {
			return new Table(Files.readAllLines(Project.ROOT.resolve(page))
				.stream()
				.dropWhile((line) -> !line.matches("#+ " + heading))
				.dropWhile((line) -> !line.startsWith("|"))
				.takeWhile((line) -> line.startsWith("|"))
				.map((line) -> Stream.of(line.split("\\|", -1)).skip(1).map(String::strip).toList())
				.toList());
		}

		/** Returns the first number of the cell whose row and column start so. */
		double number(String row, String column) {
			List<String> header = this.rows.get(0);
			int index = IntStream.range(0, header.size())
				.filter((i) -> i > 0 && header.get(i).startsWith(column))
				.findFirst()
				.orElseThrow(() -> new AssertionError("No column '" + column + "' in " + header));
			return this.rows.stream()
				.filter((cells) -> cells.get(0).startsWith(row))
				.flatMap((cells) -> NUMBER.matcher(cells.get(index)).results())
				.map((number) -> Double.parseDouble(number.group().replace(",", "")))
				.findFirst()
				.orElseThrow(() -> new AssertionError("No number in the row '" + row + "' below " + header));
		}

	}

}
