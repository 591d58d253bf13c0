package io.clusterboot.simulator.schedule;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.settings.ClusterSettings;

/**
 * Checks that the parts of a schedule fit together, for example that all selected nodes
 * exist.
 */
final class ScheduleValidator {

	private ScheduleValidator() {
	}

	static void check(int nodes, Map<String, Selector> groups, List<Selector> more, List<NodeSettings> nodeSettings,
			List<TimedFault> faults, List<TimedExpectation> expectations) {
		Set<String> names = new LinkedHashSet<>();
		groups.forEach((name, selector) -> {
			selector.checkFor(nodes, names);
			names.add(name);
		});
		more.forEach((selector) -> selector.checkFor(nodes, names));
		for (NodeSettings settings : nodeSettings) {
			settings.nodes().checkFor(nodes, names);
			if (settings.seedNodes() != null) {
				settings.seedNodes().checkFor(nodes, names);
			}
		}
		faults.forEach((timed) -> fault(timed.fault(), nodes, names));
		expectations.forEach((expected) -> expectation(expected.expectation(), nodes, names));
	}

	private static void fault(Fault fault, int nodes, Set<String> names) {
		fault.nodes().checkFor(nodes, names);
		if (fault instanceof NetworkFault network) {
			network.traffic().with().checkFor(nodes, names);
		}
		if (fault instanceof NodeFault.Down down) {
			down.by().checkFor(nodes, names);
		}
		if (fault instanceof NodeFault.Restart restart) {
			SettingsBinder.apply(ClusterSettings.builder().build(), restart.settings());
			if (restart.seedNodes() != null) {
				restart.seedNodes().checkFor(nodes, names);
			}
		}
	}

	private static void expectation(Expectation expectation, int nodes, Set<String> names) {
		if (expectation instanceof IntervalExpectation always && always.of() != null) {
			selector(always.of().text(), nodes, names);
		}
		if (expectation instanceof IntervalExpectation.NeverUnreachable never) {
			selector(never.seenBy().text(), nodes, names);
		}
		if (expectation instanceof StateExpectation moment && moment.of() != null) {
			selector(moment.of().text(), nodes, names);
		}
	}

	private static void selector(String text, int nodes, Set<String> names) {
		if (Selector.OTHERS.text().equals(text)) {
			throw new InvalidScheduleException(
					"'others' refers to the other end of a fault; in an expectation use 'not' with the name of a group");
		}
		Selector.parse(text).checkFor(nodes, names);
	}

	static void checkTimes(long millis, List<TimedFault> faults, List<TimedExpectation> expectations) {
		for (TimedFault timed : faults) {
			timed.check();
			if (timed.at() >= millis) {
				throw tooLate(timed.at(), "the fault " + timed, millis);
			}
		}
		for (TimedExpectation expected : expectations) {
			if (expected.at() != TimedExpectation.END && expected.at() > millis) {
				throw tooLate(expected.at(), "the expectation " + expected, millis);
			}
		}
	}

	private static InvalidScheduleException tooLate(long at, String what, long millis) {
		return new InvalidScheduleException(what + " is planned for " + Quantities.duration(at)
				+ ", but the run ends after " + Quantities.duration(millis));
	}

}
