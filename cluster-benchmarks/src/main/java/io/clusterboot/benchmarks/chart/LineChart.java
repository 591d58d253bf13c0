package io.clusterboot.benchmarks.chart;

import java.awt.BasicStroke;
import java.nio.file.Path;
import java.util.Map;

import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * A line chart, for example over the number of nodes. Series appear in the order in which
 * they were added.
 */
public final class LineChart {

	private static final float WIDTH = 2;

	private final String title;

	private final String xLabel;

	private final String yLabel;

	private final XYSeriesCollection series = new XYSeriesCollection();

	private boolean xLogarithmic;

	/**
	 * Creates a chart without lines.
	 * @param title the title
	 * @param xLabel the label of the x axis with the unit
	 * @param yLabel the label of the y axis with the unit
	 */
	public LineChart(String title, String xLabel, String yLabel) {
		this.title = title;
		this.xLabel = xLabel;
		this.yLabel = yLabel;
	}

	/**
	 * Uses a logarithmic x axis. All x values must be greater than 0.
	 * @return this
	 */
	public LineChart xLogarithmic() {
		this.xLogarithmic = true;
		return this;
	}

	/**
	 * Adds a line.
	 * @param name the name in the legend
	 * @param points the y values by x value
	 * @return this
	 */
	public LineChart series(String name, Map<? extends Number, ? extends Number> points) {
		XYSeries line = new XYSeries(name);
		points.forEach(line::add);
		this.series.addSeries(line);
		return this;
	}

	/**
	 * Writes the chart.
	 * @param file the SVG file; equal charts result in equal files
	 */
	public void write(Path file) {
		XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer();
		for (int i = 0; i < this.series.getSeriesCount(); i++) {
			renderer.setSeriesPaint(i, ChartStyle.paint(i));
			renderer.setSeriesStroke(i, new BasicStroke(WIDTH));
		}
		ValueAxis right = ChartStyle.axis(this.xLabel, this.xLogarithmic);
		ValueAxis up = ChartStyle.axis(this.yLabel, false);
		XYPlot plot = new XYPlot(this.series, right, up, renderer);
		plot.setBackgroundPaint(ChartStyle.BACKGROUND);
		plot.setDomainGridlinePaint(ChartStyle.GRID);
		plot.setRangeGridlinePaint(ChartStyle.GRID);
		SvgFile.write(ChartStyle.chart(new JFreeChart(this.title, ChartStyle.TITLE, plot, true)), file);
	}

}
