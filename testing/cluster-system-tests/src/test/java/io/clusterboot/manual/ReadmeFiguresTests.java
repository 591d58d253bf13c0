package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares each figure of the README with its table. A figure is the text of a link to
 * the section that has the table. A comment before it, or in the first cell of its row,
 * names the cell.
 */
class ReadmeFiguresTests {

	private static final Path ROOT = Project.ROOT;

	/** The figure, its page and its section. */
	private static final Pattern FIGURE = Pattern.compile("\\[(\\d[^]]*)]\\(([^)#]*)#?([^)]*)\\)");

	/** The start of the row there, and of the column unless the README has the same. */
	private static final Pattern SOURCE = Pattern.compile("<!-- row: (.+?)(?:; column: (.+?))? -->");

	/** The first number of a cell, or the median of "minimum - median - maximum". */
	private static final Pattern VALUE = Pattern.compile("^(?:[\\d,.]+ - )?(\\d+(?:[,.]\\d+)*)");

	/** A unit after a number or a name, as in "8 s" and "join, s". */
	private static final Pattern UNIT = Pattern.compile("(?<=[\\d,]) (%|([µnm]?s|min|[KMG]i?B)\\b)");

	/** Blocks of code, code within a line, and the destinations of links. */
	private static final Pattern NOT_PROSE = Pattern.compile("(?s)```.*?```|`[^`\\n]*`|]\\([^)\\s]*\\)");

	/** A number with a unit, or one that is too large for a version or a port. */
	private static final Pattern QUANTITY = Pattern
		.compile("\\d ?(%|([µunm]?s|min|[KMG]i?B|(second|minute|time)s?|thousand|million|(\\w+ )?per)\\b)|\\d,\\d{3}");

	@Test
	void eachFigureIsThatOfItsTable() throws IOException {
		List<Cell> cells = cells(readme().lines().toList());
		assertThat(cells).filteredOn((cell) -> FIGURE.matcher(cell.text()).find()).isNotEmpty().allSatisfy((cell) -> {
			for (MatchResult figure : FIGURE.matcher(cell.text()).results().toList()) {
				MatchResult source = SOURCE.matcher(cell.row() + cell.text().substring(0, figure.start()))
					.results()
					.reduce((earlier, later) -> later)
					.orElseThrow(() -> new AssertionError(figure.group() + " follows no <!-- row: ... -->"));
				String column = Objects.requireNonNullElse(source.group(2), cell.column());
				assertThat(figure(figure.group(2), figure.group(3), source.group(1), column))
					.as("%s%s", source.group(), figure.group())
					.hasValue(figure.group(1));
			}
		});
	}

	@Test
	void noFigureLacksASource() throws IOException {
		String rest = NOT_PROSE.matcher(FIGURE.matcher(readme()).replaceAll("")).replaceAll("");
		assertThat(rest.lines().filter(QUANTITY.asPredicate())).as("lines with a figure that links to no table")
			.isEmpty();
	}

	private static String readme() throws IOException {
		return Files.readString(ROOT.resolve("README.md"));
	}

	private static List<String> section(String page, String anchor) {
		return page.lines()
			.dropWhile((line) -> !line.toLowerCase(Locale.ROOT).replace(' ', '-').matches("#+-" + anchor))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("#"))
			.toList();
	}

	private static Optional<String> figure(String page, String anchor, String row, String column) throws IOException {
		return cells(section(Files.readString(ROOT.resolve(page)), anchor)).stream()
			.filter((cell) -> cell.row().startsWith(row) && cell.column().startsWith(column))
			.flatMap(Cell::figure)
			.findFirst();
	}

	/** A line outside a table is one cell without a row and a column. */
	private static List<Cell> cells(List<String> lines) {
		List<Cell> cells = new ArrayList<>();
		List<String> header = List.of();
		for (String line : lines) {
			if (line.startsWith("|")) {
				List<String> row = Stream.of(line.split("(?<!\\\\)\\|", -1)).skip(1).map(String::strip).toList();
				header = header.isEmpty() ? row : header;
				for (int i = 0; i < row.size(); i++) {
					cells.add(new Cell(row.get(0), header.get(i), row.get(i)));
				}
			}
			else {
				header = List.of();
				cells.add(new Cell("", "", line));
			}
		}
		return cells;
	}

	private record Cell(String row, String column, String text) {

		/** Returns its number, if any, with the unit of the cell, row or column. */
		Stream<String> figure() {
			String unit = Stream.of(this.text, this.row, this.column)
				.flatMap((place) -> UNIT.matcher(place).results())
				.map(MatchResult::group)
				.findFirst()
				.orElse("");
			return VALUE.matcher(this.text).results().map((value) -> value.group(1) + unit);
		}

	}

}
