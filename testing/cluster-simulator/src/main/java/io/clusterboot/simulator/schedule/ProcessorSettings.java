package io.clusterboot.simulator.schedule;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The processors of a schedule, and what the work of a node costs there. The defaults
 * describe a JVM that has recently started on a slow core.
 *
 * @param cores the cores of each processor
 * @param sharedBy the number of consecutive nodes that share a processor
 * @param frameMicros the time to send a frame, and again to receive it, in µs
 * @param handshakeMicros the time to set up a connection, on each side, in µs
 */
public record ProcessorSettings(int cores, int sharedBy, long frameMicros, long handshakeMicros) {

	/** Each node has one core of its own. */
	public static final ProcessorSettings DEFAULT = new ProcessorSettings(1, 1, 750, 50_000);

	/**
	 * Creates the settings.
	 * @throws InvalidScheduleException if a value is not positive
	 */
	public ProcessorSettings {
		if (cores < 1 || sharedBy < 1 || frameMicros < 1 || handshakeMicros < 1) {
			throw new InvalidScheduleException("each value of 'processor' must be more than 0");
		}
	}

	static ProcessorSettings read(FieldReader entry) {
		ProcessorSettings settings = new ProcessorSettings(entry.number("cores", DEFAULT.cores),
				entry.number("shared-by", DEFAULT.sharedBy),
				entry.read("frame", Quantities::micros, DEFAULT.frameMicros),
				entry.read("handshake", Quantities::micros, DEFAULT.handshakeMicros));
		entry.rejectUnknownFields();
		return settings;
	}

	Map<String, Object> fields() {
		Map<String, Object> fields = new LinkedHashMap<>();
		fields.put("cores", this.cores);
		fields.put("shared-by", this.sharedBy);
		fields.put("frame", this.frameMicros + "us");
		fields.put("handshake", this.handshakeMicros + "us");
		return fields;
	}

}
