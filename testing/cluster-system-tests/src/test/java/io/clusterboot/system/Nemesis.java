package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Applies random faults to a {@link Deployment}, in rounds of up to three that overlap.
 * The seed decides the faults, their times and the roles of their victims. Which replica
 * has a role depends on the run.
 */
final class Nemesis {

	/** The longest durations, around the timeouts of leases, votes and the witness. */
	private static final List<Integer> SECONDS = List.of(3, 3, 8, 8, 8, 15, 15, 15, 45, 90);

	/** A closed port outlasts the removal of its member and the bound of the caches. */
	private static final Duration SHORTEST_CLOSED_PORT = Defaults.DETECTION.plus(Defaults.VOTE)
		.plus(Defaults.STABLE_AFTER)
		.plus(CatalogJournal.BOUND)
		.plus(Fleet.ALLOWANCE);

	private static final int MAX_OFFSET_MILLIS = 12_000;

	/** Each kind is as likely as it is frequent here. */
	private static final List<Kind> KINDS = List.of(Kind.KILL, Kind.KILL, Kind.PROXY, Kind.LOST_MACHINE, Kind.CUT,
			Kind.CUT, Kind.CUT, Kind.CUT, Kind.DATABASE_RESTART, Kind.DATABASE_RESTART, Kind.DATABASE_CUT, Kind.FREEZE,
			Kind.FREEZE, Kind.FREEZE, Kind.FREEZE, Kind.CLOSED_PORT, Kind.CLOSED_PORT, Kind.DEADLOCK, Kind.DEADLOCK,
			Kind.OVERLOAD, Kind.OVERLOAD);

	private final Deployment deployment;

	private final Promises promises;

	private final Random random;

	private final Map<Kind, Integer> applied = new TreeMap<>();

	Nemesis(Deployment deployment, Promises promises, long seed) {
		this.deployment = deployment;
		this.promises = promises;
		this.random = new Random(seed);
	}

	/** Applies the faults of one round, and returns when all have ended. */
	void playRound() {
		List<ClusterProcess> roles = List.of(this.deployment.leadingReplica(), this.deployment.owner(Workload.LEDGER),
				this.deployment.owner(Workload.REPORT));
		Instant now = Instant.now();
		List<Step> steps = new ArrayList<>();
		Set<Object> taken = new HashSet<>();
		for (int left = 1 + this.random.nextInt(3); left > 0; left--) {
			Kind kind = pick(KINDS);
			ClusterProcess victim = pick(this.random.nextBoolean() ? roles : this.deployment.nodes());
			Plan plan = plan(kind, victim);
			Instant start = now.plusMillis(this.random.nextInt(MAX_OFFSET_MILLIS));
			int longest = pick(SECONDS) * 1000;
			Duration length = Duration.ofMillis(longest - this.random.nextInt(longest * 2 / 3));
			if (kind == Kind.CLOSED_PORT && length.compareTo(SHORTEST_CLOSED_PORT) < 0) {
				length = SHORTEST_CLOSED_PORT;
			}
			if (taken.add(plan.subject())) {
				this.applied.merge(kind, 1, Integer::sum);
				List<Fault> begun = new ArrayList<>();
				steps.add(new Step(start, plan.text() + " for " + length.toMillis() + " ms",
						() -> begun.add(plan.fault().get())));
				steps.add(new Step(start.plus(length), "end of: " + plan.text(), () -> Fault.all(begun).end()));
			}
		}
		steps.sort(Comparator.comparing(Step::time));
		for (Step step : steps) {
			Deployment.waitUntil(step.time());
			System.out.printf("%s %s: %s%n", Instant.now(), this.deployment, step.text());
			step.action().run();
		}
	}

	private Plan plan(Kind kind, ClusterProcess victim) {
		String text = kind + " " + victim;
		return switch (kind) {
			case KILL -> new Plan(text, victim, () -> this.deployment.kill(victim));
			case LOST_MACHINE -> new Plan(text, victim, () -> this.deployment.loseMachine(victim));
			case FREEZE -> new Plan(text, victim, () -> this.deployment.freeze(victim));
			case PROXY -> {
				boolean closes = this.random.nextBoolean();
				yield new Plan(text + (closes ? ", closing" : ", silent"), victim,
						() -> this.deployment.killBehindProxy(victim, closes));
			}
			case OVERLOAD -> new Plan(text, victim, () -> this.deployment.overload(victim));
			case DEADLOCK -> new Plan(text, victim, () -> deadlock(victim));
			case CLOSED_PORT -> new Plan(text, text, () -> this.deployment.closePort(victim));
			case CUT -> cut(victim);
			case DATABASE_RESTART -> new Plan(kind.name(), kind, this.deployment::stopDatabase);
			case DATABASE_CUT -> new Plan(text, text, () -> this.deployment.cutFromDatabase(victim));
		};
	}

	/** Ends with a restart, for which a replica with a blocked run must ask. */
	private Fault deadlock(ClusterProcess victim) {
		this.deployment.deadlock(victim);
		return () -> {
			if (this.deployment.hasBlockedRun(victim)) {
				this.promises.awaitFailedLiveness(victim);
			}
			this.deployment.kill(victim).end();
		};
	}

	private Plan cut(ClusterProcess victim) {
		Firewall firewall = pick(
				List.of(Firewall.DROP, Firewall.DROP, Firewall.RESET, Firewall.RESET, Firewall.UNREACHABLE));
		List<ClusterProcess> all = this.deployment.membersWithout(victim);
		List<ClusterProcess> others = (this.random.nextInt(4) == 0) ? List.of(pick(all)) : all;
		String direction = pick(List.of("to", "from", "to and from", "to and from"));
		String text = "CUT %s %s %s %s".formatted(firewall, victim, direction, others);
		return new Plan(text, text, () -> switch (direction) {
			case "to" -> Fault.all(others.stream().map((other) -> firewall.block(victim, other)).toList());
			case "from" -> Fault.all(others.stream().map((other) -> firewall.block(other, victim)).toList());
			default -> firewall.isolate(victim, others);
		});
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	@Override
	public String toString() {
		return this.applied.toString();
	}

	private enum Kind {

		KILL, PROXY, LOST_MACHINE, FREEZE, OVERLOAD, DEADLOCK, CUT, CLOSED_PORT, DATABASE_RESTART, DATABASE_CUT

	}

	/** A fault that has yet to begin. A subject suffers one fault in a round. */
	private record Plan(String text, Object subject, Supplier<Fault> fault) {
	}

	private record Step(Instant time, String text, Runnable action) {
	}

}
