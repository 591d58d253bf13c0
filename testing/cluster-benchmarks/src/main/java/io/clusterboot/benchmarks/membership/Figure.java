package io.clusterboot.benchmarks.membership;

/**
 * A row of the results. The constants are the names in the raw results.
 */
enum Figure {

	firstFormMillis("form in a new JVM, s"), formMillis("form, s"), joinMillis("join, s"),

	leaveReportedMillis("leave: reported, s"), leaveRemovedMillis("leave: removed, s"),

	crashReportedMillis("crash: reported, s"), crashRemovedMillis("crash: removed, s"),

	silentReportedMillis("silent member: reported, s"), silentRemovedMillis("silent member: removed, s"),

	idleCpuMillis("idle: processor time, ms a second"), idleJvmMillis("idle: of that in the JVM's threads"),

	/** Not in the raw results, because it is the difference of the two above. */
	idleOwnMillis("idle: of that in its own threads"),

	idleBytes("idle: traffic, bytes a second");

	private final String label;

	Figure(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

	/** Converts a raw value to the unit of the label. */
	double convert(double value) {
		return this.label.endsWith(", s") ? value / 1000 : value;
	}

}
