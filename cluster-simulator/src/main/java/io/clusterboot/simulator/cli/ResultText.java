package io.clusterboot.simulator.cli;

import java.util.Locale;

import io.clusterboot.simulator.run.Result;

/**
 * Formats a result as text.
 */
final class ResultText {

	private ResultText() {
	}

	static String headline(Result result) {
		return String.format(Locale.ROOT, "%s %s, %d nodes, seed %d", result.passed() ? "passed" : "FAILED",
				result.scenario(), result.nodes(), result.seed());
	}

	static String of(Result result) {
		StringBuilder text = new StringBuilder(headline(result)).append('\n');
		result.violations().forEach((violation) -> text.append("  violated at ").append(violation).append('\n'));
		line(text, "time", String.format(Locale.ROOT, "%.1f s virtual in %.1f s, %,d events", result.virtualSeconds(),
				result.wallSeconds(), result.events()));
		line(text, "detection", longest(result.detectionMillis()));
		line(text, "agreement", longest(result.agreementMillis()));
		line(text, "without leader", longest(result.withoutLeaderMillis()));
		line(text, "out of service", longest(result.outOfServiceMillis()));
		line(text, "false positives", String.valueOf(result.falsePositives()));
		line(text, "traffic",
				String.format(Locale.ROOT,
						"%.1f frames and %.0f bytes per node and second, up to %,d bytes waiting on a link",
						result.framesPerNodePerSecond(), result.bytesPerNodePerSecond(), result.maxQueueBytes()));
		line(text, "sizes seen", result.distinctSizesSeen() + " while the cluster formed");
		line(text, "hash", result.hash());
		return text.toString().stripTrailing();
	}

	private static void line(StringBuilder text, String name, String value) {
		text.append(String.format(Locale.ROOT, "  %-16s %s%n", name, value));
	}

	private static String longest(long millis) {
		return (millis > 0) ? String.format(Locale.ROOT, "up to %,d ms", millis) : "never";
	}

}
