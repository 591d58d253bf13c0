package io.clusterboot.internal.spring.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;

/**
 * A name that applications use for different code. Members of one application never
 * conflict, as they differ in a rolling update. Two applications agree while any version
 * of one has the code of any version of the other.
 *
 * @param use what the name stands for
 * @param name the name
 * @param code for each application that has the name, the code of each of its versions
 */
record NameConflict(Use use, String name, Map<String, Set<List<String>>> code) {

	private static final int MAX_NAMED = 5;

	/** Returns the conflicts among the offers of the members of each application. */
	static List<NameConflict> among(Map<String, ? extends Collection<OfferList>> applications) {
		List<NameConflict> conflicts = new ArrayList<>();
		for (Use use : Use.values()) {
			Map<String, Map<String, Set<List<String>>>> byName = new TreeMap<>();
			applications.forEach((application, lists) -> lists.forEach((list) -> {
				for (Offer offer : list.of(use.kind)) {
					byName.computeIfAbsent(offer.name(), (first) -> new TreeMap<>())
						.computeIfAbsent(application, (first) -> new LinkedHashSet<>())
						.add(list.details(use.kind, offer.name()));
				}
			}));
			byName.forEach((name, code) -> {
				if (differs(code.values())) {
					conflicts.add(new NameConflict(use, name, code));
				}
			});
		}
		return conflicts;
	}

	private static boolean differs(Collection<Set<List<String>>> code) {
		return code.stream().anyMatch((one) -> code.stream().anyMatch((other) -> Collections.disjoint(one, other)));
	}

	/** Returns what stays the same while the members of these applications change. */
	String subject() {
		return this.use + " " + this.name + " " + this.code.keySet();
	}

	String describe() {
		String uses = this.code.entrySet()
			.stream()
			.map((entry) -> enumerate(entry.getValue()) + " in '" + entry.getKey() + "'")
			.collect(Collectors.joining(", and "));
		return "Applications use one name for different code: the " + this.use.noun + " '" + this.name + "' is " + uses
				+ ". " + this.use.advice;
	}

	private static String enumerate(Set<List<String>> versions) {
		List<String> all = versions.stream().flatMap(List::stream).distinct().sorted().toList();
		return all.stream().limit(MAX_NAMED).collect(Collectors.joining(" + "))
				+ ((all.size() > MAX_NAMED) ? " + " + (all.size() - MAX_NAMED) + " more" : "");
	}

	/** The kinds of offers whose names must mean the same code in all applications. */
	enum Use {

		JOB(Kind.JOB, "job or singleton",
				"Only one of them runs. Give each a name of its own. "
						+ "To share it on purpose, use the same class in each application"),

		ENTITY(Kind.ENTITY, "entity type",
				"A call may reach either class. Give one type another name with @MessageName. "
						+ "To share it on purpose, use the same class in each application"),

		EVENT(Kind.EVENT, "event", "Each arrives as the other. Give one class another name with @MessageName. "
				+ "If they are copies of one event, state their present name with @MessageName");

		private final Kind kind;

		private final String noun;

		private final String advice;

		Use(Kind kind, String noun, String advice) {
			this.kind = kind;
			this.noun = noun;
			this.advice = advice;
		}

	}

}
