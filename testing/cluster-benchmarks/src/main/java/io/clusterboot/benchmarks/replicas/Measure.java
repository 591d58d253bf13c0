package io.clusterboot.benchmarks.replicas;

import java.util.Locale;

/**
 * A row of the results. The constants are the values of an option.
 */
enum Measure {

	lock("free lock, µs"), locks("locks with 16 threads, per second"),

	call("exchange call, µs"), calls("exchange calls with 16 threads, per second"),

	call10k("call with 10 KB, µs"), call100k("call with 100 KB, µs"), call900k("call with 900 KB, µs"),

	stream("stream of 100,000 elements, µs"),

	entity("entity call, µs"), entities("entity calls with 64 in flight, per second"),

	event("one event, µs"), burst("last of ten events, µs"), events("events, per second"),

	nested10k("nested event of 10 KB, µs"), nested100k("nested event of 100 KB, µs"),
	nested900k("nested event of 900 KB, µs"),

	messages("one-way messages, per second"),

	limit("rate limit, µs"), limits("rate limits with 16 threads, per second"),

	busy("one busy rate limit with 16 threads, per second"),

	hit("cache hit, ns"), put("cache put in a burst, ns"), evict("cache eviction in a burst, ns");

	private final String label;

	Measure(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

	/** Writes the value of a {@link Figure} in the unit of the label. */
	String format(long value) {
		return String.format(Locale.ROOT, "%,.0f", this.label.endsWith("µs") ? value / 1000.0 : (double) value);
	}

}
