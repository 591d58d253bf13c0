package io.clusterboot.benchmarks.membership;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.clusterboot.benchmarks.membership.Results.Summary;

/**
 * Draws the medians as bars in SVG, with a row for each figure and a column for each
 * size. Each row has a linear scale of its own. The chart brings its background, so it is
 * readable even if the theme of a page differs from that of the system.
 */
final class Chart {

	private static final List<Figure> ROWS = List.of(Figure.formMillis, Figure.joinMillis, Figure.leaveReportedMillis,
			Figure.leaveRemovedMillis, Figure.crashReportedMillis, Figure.crashRemovedMillis,
			Figure.silentReportedMillis, Figure.silentRemovedMillis, Figure.idleCpuMillis, Figure.idleBytes);

	/** From the palette of Okabe and Ito, which people with color blindness can read. */
	private static final Map<Contender, String> COLORS = Map.of(Contender.clusterboot, "#0072b2", Contender.pekko,
			"#e69f00", Contender.scalecube, "#009e73", Contender.baseline, "#56b4e9");

	private static final int MARGIN = 16;

	private static final int TOP = 68;

	private static final int LABEL_WIDTH = 230;

	private static final int COLUMN_WIDTH = 250;

	private static final int LONGEST_BAR = 190;

	private static final int BAR_PITCH = 14;

	private final StringBuilder svg = new StringBuilder();

	private final Results results;

	private final List<Contender> systems;

	private final List<Integer> sizes;

	private Chart(Results results) {
		this.results = results;
		this.systems = results.systems();
		this.sizes = results.sizes();
	}

	static String of(Results results) {
		return new Chart(results).draw();
	}

	private String draw() {
		int rowHeight = this.systems.size() * BAR_PITCH + 12;
		int width = left(Math.max(this.sizes.size(), 2));
		add("""
				<svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" \
				font-family="sans-serif" font-size="13" fill="#1f2328" role="img">
				<title>The times and the idle cost of memberships. Shorter bars are better.</title>
				<style>@media (prefers-color-scheme: dark) { text { fill: #e6edf3 } .back { fill: #161b22 } \
				.rule { fill: #3d444d } }</style>
				<rect class="back" width="%1$d" height="%2$d" rx="8" fill="#ffffff"/>""", width,
				TOP + ROWS.size() * rowHeight + MARGIN / 2);
		add("<text x=\"%d\" y=\"28\">Shorter is better</text>", MARGIN);
		for (int i = 0; i < this.systems.size(); i++) {
			int x = left(0) + i * COLUMN_WIDTH / 2;
			bar(x, 18, 12, this.systems.get(i), this.systems.get(i).label(), 13);
		}
		for (int column = 0; column < this.sizes.size(); column++) {
			add("<text x=\"%d\" y=\"%d\" font-weight=\"bold\">%d members</text>", left(column), TOP - 8,
					this.sizes.get(column));
		}
		for (int row = 0; row < ROWS.size(); row++) {
			int y = TOP + row * rowHeight;
			add("<rect class=\"rule\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"1\" fill=\"#d1d9e0\"/>", MARGIN, y,
					width - 2 * MARGIN);
			add("<text x=\"%d\" y=\"%d\">%s</text>", MARGIN, y + rowHeight / 2 + 5, ROWS.get(row).label());
			bars(ROWS.get(row), y + 8);
		}
		return this.svg + "</svg>\n";
	}

	private void bars(Figure figure, int top) {
		double longest = this.sizes.stream()
			.flatMap((size) -> this.systems.stream()
				.flatMap((system) -> this.results.summary(system, size, figure).stream()))
			.mapToDouble(Summary::median)
			.max()
			.orElse(1);
		for (int column = 0; column < this.sizes.size(); column++) {
			for (int i = 0; i < this.systems.size(); i++) {
				Contender system = this.systems.get(i);
				Summary summary = this.results.summary(system, this.sizes.get(column), figure).orElse(null);
				if (summary != null) {
					int length = (int) Math.max(1, Math.round(summary.median() / longest * LONGEST_BAR));
					bar(left(column), top + i * BAR_PITCH, length, system, summary.text(), 11);
				}
			}
		}
	}

	private void bar(int x, int y, int length, Contender system, String text, int fontSize) {
		add("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"11\" fill=\"%s\"/>"
				+ "<text x=\"%d\" y=\"%d\" font-size=\"%d\">%s</text>", x, y, length,
				COLORS.getOrDefault(system, "gray"), x + length + 5, y + 10, fontSize, text);
	}

	private static int left(int column) {
		return MARGIN + LABEL_WIDTH + column * COLUMN_WIDTH;
	}

	@SuppressWarnings("AnnotateFormatMethod") // the annotation would be a dependency
	private void add(String format, Object... values) {
		this.svg.append(String.format(Locale.ROOT, format, values)).append('\n');
	}

}
