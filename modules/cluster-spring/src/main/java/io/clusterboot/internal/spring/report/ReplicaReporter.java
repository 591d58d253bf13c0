package io.clusterboot.internal.spring.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.report.ReplicaReport.Group;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.function.SingletonSupplier;

/** Runs the checks whenever it is asked, because caches and sessions appear with use. */
public final class ReplicaReporter {

	private final ConfigurableListableBeanFactory beans;

	private final List<String> accepted;

	private final SingletonSupplier<List<ReplicaCheck>> checks;

	public ReplicaReporter(ConfigurableListableBeanFactory beans, List<String> accepted,
			Supplier<List<ReplicaCheck>> checks) {
		this.beans = beans;
		this.accepted = accepted;
		this.checks = SingletonSupplier.of(checks);
	}

	/** Creates the report. It may block, and a check that fails becomes an item. */
	public ReplicaReport report() {
		return report(inspect());
	}

	Inspection inspect() {
		return new Inspection(this.beans, this.accepted);
	}

	ReplicaReport report(Inspection application) {
		return report(application, this.checks.obtain());
	}

	ReplicaReport report(Inspection application, List<ReplicaCheck> checks) {
		Set<String> accepted = new TreeSet<>();
		Map<LocalItem, Set<String>> idsByText = new LinkedHashMap<>();
		for (ReplicaCheck check : checks) {
			for (LocalItem item : run(check, application)) {
				Set<String> ids = application.isAccepted(item.id()) ? accepted : idsByText.computeIfAbsent(
						new LocalItem("", item.consequence(), item.remedy(), item.hint()), (text) -> new TreeSet<>());
				ids.add(item.id());
			}
		}
		List<Group> open = new ArrayList<>();
		List<Group> hints = new ArrayList<>();
		idsByText.forEach((text, ids) -> (text.hint() ? hints : open)
			.add(new Group(List.copyOf(ids), text.consequence(), text.remedy())));
		List<String> unmatched = this.accepted.stream()
			.filter((entry) -> accepted.stream().noneMatch((id) -> PatternMatchUtils.simpleMatch(entry, id)))
			.toList();
		return new ReplicaReport(open, hints, List.copyOf(accepted), unmatched);
	}

	private static List<LocalItem> run(ReplicaCheck check, Inspection application) {
		try {
			return check.find(application);
		}
		catch (RuntimeException | LinkageError ex) {
			String name = check.getClass().getSimpleName();
			Loggers.MEMBERSHIP.debug("{} of the replica report has failed", name, ex);
			return List.of(new LocalItem("check:" + name, "The report may be incomplete, as this check failed: " + ex,
					"For the stack trace, set `logging.level.io.clusterboot.membership=debug`"));
		}
	}

}
