package io.clusterboot.simulator.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.settings.ClusterSettings;

/**
 * Reads a schedule from YAML.
 */
public final class ScheduleReader {

	private static final long MINUTE = 60_000;

	private final FieldReader entry;

	private final int nodes;

	private final Map<String, Selector> groups = new LinkedHashMap<>();

	private ScheduleReader(FieldReader entry) {
		this.entry = entry;
		this.nodes = entry.number("nodes", 5);
	}

	/**
	 * Reads a schedule.
	 * @param yaml the text
	 * @return the schedule
	 * @throws InvalidScheduleException if the schedule is invalid; the message begins
	 * with the line
	 */
	public static Schedule read(String yaml) {
		ScheduleReader reader = new ScheduleReader(new FieldReader(YamlNode.parse(yaml)));
		return at(reader.entry.line(), reader::schedule);
	}

	private Schedule schedule() {
		this.entry.map("groups")
			.forEach(
					(name, text) -> this.groups.put(name, at(this.entry.lineOf("groups"), () -> Selector.parse(text))));
		Map<String, String> settings = settings(this.entry.lineOf("settings"), this.entry.map("settings"));
		List<NodeSettings> nodeSettings = new ArrayList<>();
		this.entry.entries("node-settings").forEach((item) -> nodeSettings.add(nodeSettings(item)));
		List<TimedFault> faults = new ArrayList<>();
		this.entry.entries("faults").forEach((item) -> faults.add(fault(item)));
		List<TimedExpectation> expectations = new ArrayList<>();
		this.entry.entries("expectations").forEach((item) -> expectations.add(expectation(item)));
		Schedule schedule = new Schedule(this.entry.text("name"), this.entry.text("description", ""), this.nodes,
				this.entry.list("sizes", FieldReader::number),
				this.entry.selector("seed-nodes", Schedule.seeds(Math.max(1, this.nodes))),
				this.entry.selector("started", Selector.ALL), startSpread(), duration(),
				this.entry.nonNegativeMillis("measure-from", 0), this.entry.nonNegativeMillis("measure-until", 0),
				this.entry.read("wire", FieldReader::bool, true),
				this.entry.read("ownership", FieldReader::bool, false),
				this.entry.read("loopback", FieldReader::bool, false),
				this.entry.mapping("processor", ProcessorSettings::read), settings, nodeSettings, this.groups, faults,
				expectations);
		this.entry.rejectUnknownFields();
		return schedule;
	}

	private Spread startSpread() {
		return this.entry.has("started-scatter") ? new Spread(this.entry.nonNegativeMillis("started-scatter"), true)
				: new Spread(this.entry.nonNegativeMillis("started-over", 0), false);
	}

	private long duration() {
		if (this.entry.has("minutes")) {
			return this.entry.number("minutes", 1) * MINUTE;
		}
		return this.entry.nonNegativeMillis("duration", MINUTE);
	}

	private TimedFault fault(FieldReader item) {
		TimedFault fault = FaultFormat.read(item);
		return at(item.line(), () -> {
			ScheduleValidator.check(this.nodes, this.groups, List.of(), List.of(), List.of(fault), List.of());
			return fault;
		});
	}

	private TimedExpectation expectation(FieldReader item) {
		TimedExpectation expected = ExpectationFormat.read(item);
		return at(item.line(), () -> {
			ScheduleValidator.check(this.nodes, this.groups, List.of(), List.of(), List.of(), List.of(expected));
			return expected;
		});
	}

	private static NodeSettings nodeSettings(FieldReader item) {
		Selector selected = item.selector("nodes");
		Selector seeds = item.has("seed-nodes") ? item.selector("seed-nodes") : null;
		Map<String, String> settings = settings(item.line(), item.map("settings"));
		item.rejectUnknownFields();
		return new NodeSettings(selected, seeds, settings);
	}

	private static Map<String, String> settings(int line, Map<String, String> settings) {
		return at(line, () -> {
			SettingsBinder.apply(ClusterSettings.builder().build(), settings);
			return settings;
		});
	}

	private static <T> T at(int line, Supplier<T> reading) {
		try {
			return reading.get();
		}
		catch (InvalidScheduleException ex) {
			throw ex.at(line);
		}
		catch (InvalidSettingException ex) {
			throw new InvalidScheduleException(line, String.valueOf(ex.getMessage()));
		}
	}

}
