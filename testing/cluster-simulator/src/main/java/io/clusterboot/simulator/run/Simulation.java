package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.simulator.cluster.Processor;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.invariant.InvariantViolation;
import io.clusterboot.simulator.invariant.Invariants;
import io.clusterboot.simulator.ownership.OwnershipSimulation;
import io.clusterboot.simulator.schedule.IntervalExpectation;
import io.clusterboot.simulator.schedule.NodeSettings;
import io.clusterboot.simulator.schedule.ProcessorSettings;
import io.clusterboot.simulator.schedule.Quantities;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.SettingsBinder;
import io.clusterboot.simulator.schedule.StateExpectation;
import io.clusterboot.simulator.schedule.TimedExpectation;
import org.jspecify.annotations.Nullable;

/**
 * Runs one schedule with one seed on a simulated cluster. A simulation uses a single
 * thread. Several simulations may run in parallel.
 */
public final class Simulation {

	private static final long CHECK_INTERVAL_MS = 20;

	/**
	 * The time before a traffic measurement at which the encoding of frames starts. The
	 * first frames of a link are larger than later ones and must not be counted.
	 */
	private static final long ENCODING_LEAD_MS = 5000;

	private static final double MILLIS = 1000.0;

	private static final double NANOS = 1e9;

	private final Schedule schedule;

	private final long seed;

	private final SimulatedCluster cluster;

	private final StateExpectationChecker checker;

	private final ViolationCollector violations;

	private final DowningHistory downings = new DowningHistory();

	private final ProtocolStateMonitor stateMonitor;

	private final Measurements measurements;

	private final NodeSelection selection;

	private final FaultInjector faults;

	private final List<ExpectationMonitor> monitors = new ArrayList<>();

	private int pendingExpectations;

	private Simulation(Schedule schedule, long seed) {
		this.schedule = schedule;
		this.seed = seed;
		NodeGroups named = new NodeGroups(schedule, seed);
		this.cluster = new SimulatedCluster(
				new Setup(seed, nodes(schedule, named), schedule.wire(), processor(schedule)));
		Invariants.watch(this.cluster);
		OwnershipSimulation ownership = schedule.ownership() ? OwnershipSimulation.watch(this.cluster) : null;
		this.violations = new ViolationCollector(this.cluster);
		this.cluster.listen(this.downings);
		this.stateMonitor = new ProtocolStateMonitor(schedule.nodes());
		this.cluster.listen(this.stateMonitor);
		FaultHistory faultHistory = new FaultHistory(schedule.nodes());
		this.measurements = new Measurements(this.cluster, ownership, this.stateMonitor, faultHistory);
		this.selection = new NodeSelection(this.cluster, named);
		this.checker = new StateExpectationChecker(this.cluster, this.selection, ownership);
		this.faults = new FaultInjector(this.cluster, schedule, this.selection, faultHistory, this.measurements,
				this.downings, new RecoveryInvariant(this.cluster, this.checker, schedule.ownership()));
	}

	/**
	 * Runs a schedule.
	 * @param schedule the schedule
	 * @param seed the source of all randomness
	 * @return the result
	 */
	public static Result run(Schedule schedule, long seed) {
		return new Simulation(schedule, seed).result();
	}

	/**
	 * Runs a schedule and writes a trace that starts with the first fault. Traces are
	 * meant for small clusters.
	 * @param schedule the schedule
	 * @param seed the source of all randomness
	 * @param lines receives a line for each message, state change, event and log message
	 * @return the result
	 */
	public static Result runWithTrace(Schedule schedule, long seed, Consumer<String> lines) {
		Simulation simulation = new Simulation(schedule, seed);
		new Trace(simulation.cluster, schedule.firstFault(), lines);
		return simulation.result();
	}

	private static Processor.@Nullable Model processor(Schedule schedule) {
		ProcessorSettings settings = schedule.processor();
		return (settings != null) ? new Processor.Model(settings.cores(), settings.sharedBy(), settings.frameMicros(),
				settings.handshakeMicros()) : null;
	}

	private static List<ClusterSettings> nodes(Schedule schedule, NodeGroups names) {
		List<ClusterSettings> nodes = new ArrayList<>();
		List<NodeAddress> seeds = names.addresses(schedule.seedNodes());
		for (int i = 0; i < schedule.nodes(); i++) {
			Integer number = i;
			List<NodeAddress> own = seeds;
			ClusterSettings settings = ClusterSettings.builder().name("simulation").address(names.address(i)).build();
			settings = SettingsBinder.apply(settings, schedule.settings());
			for (NodeSettings of : schedule.nodeSettings()) {
				if (names.select(of.nodes()).contains(number)) {
					Selector ownSeeds = of.seedNodes();
					own = (ownSeeds != null) ? names.addresses(ownSeeds) : own;
					settings = SettingsBinder.apply(settings, of.settings());
				}
			}
			nodes.add(settings.toBuilder().seedNodes(own).build());
		}
		return nodes;
	}

	private Result result() {
		long begun = System.nanoTime();
		plan();
		try {
			this.cluster.runFor(this.schedule.millis());
			while (this.pendingExpectations > 0 && this.cluster.now() < this.schedule.latestEnd()) {
				this.cluster.runFor(CHECK_INTERVAL_MS);
			}
			this.measurements.serviceGaps().end();
			this.monitors.forEach((monitor) -> monitor.end(this.downings, this.measurements));
		}
		catch (InvariantViolation ex) {
			this.violations.add("invariant " + ex.number(), String.valueOf(ex.getMessage()));
		}
		catch (RuntimeException ex) {
			// the protocol must not throw, so any exception is a violation
			this.violations.add(kind(ex), String.valueOf(ex.getMessage()) + origin(ex));
		}
		this.measurements.end();
		long from = this.schedule.firstFault();
		double wall = (System.nanoTime() - begun) / NANOS;
		List<Violation> violations = this.violations.all();
		return new Result(this.schedule.name(), this.schedule.nodes(), this.seed, violations.isEmpty(), violations,
				this.cluster.now() / MILLIS, Math.round(wall * MILLIS) / MILLIS, this.cluster.events(),
				this.measurements.detection().durations().longest(0, this.cluster.now()),
				this.measurements.agreement().durations().longest(0, this.cluster.now()),
				this.measurements.outcomes().all(),
				this.measurements.serviceGaps().withoutLeader(from, this.cluster.now()),
				this.measurements.serviceGaps().outOfService(from, this.cluster.now()),
				this.measurements.serviceGaps().withoutOwner(from, this.cluster.now()),
				this.measurements.serviceGaps().leaderChanges(from, this.cluster.now()),
				this.measurements.formedClusters(), this.cluster.network().traffic().handshakes(),
				this.measurements.falsePositives(), this.measurements.trafficRate().bytesPerNodePerSecond(),
				this.measurements.trafficRate().framesPerNodePerSecond(),
				this.cluster.network().traffic().maxQueueBytes(), this.measurements.distinctSizes(),
				this.measurements.hash().end(this.cluster));
	}

	private static String kind(RuntimeException ex) {
		return ex.getClass().getSimpleName();
	}

	private static String origin(RuntimeException ex) {
		StackTraceElement[] trace = ex.getStackTrace();
		return (trace.length > 0) ? " (" + trace[0] + ")" : "";
	}

	private void plan() {
		this.faults.plan();
		this.cluster.network().traffic().encode(isEncodedAlways());
		this.cluster.at(this.schedule.measureFrom() - ENCODING_LEAD_MS,
				() -> this.cluster.network().traffic().encode(this.schedule.wire()));
		this.cluster.at(this.schedule.measureFrom(), this.measurements.trafficRate()::begin);
		if (this.schedule.measureUntil() > 0) {
			this.cluster.at(this.schedule.measureUntil(), () -> {
				this.cluster.network().traffic().encode(isEncodedAlways());
				this.measurements.trafficRate().end();
			});
		}
		for (TimedExpectation expected : this.schedule.expectations()) {
			long at = (expected.at() == TimedExpectation.END) ? this.schedule.millis() : expected.at();
			if (expected.expectation() instanceof StateExpectation expectation) {
				this.pendingExpectations++;
				this.cluster.at(at, () -> check(expectation, expected, at + expected.within()));
			}
			else if (expected.expectation() instanceof IntervalExpectation) {
				ExpectationMonitor monitor = new ExpectationMonitor(this.cluster, this.selection, this.violations,
						expected);
				this.monitors.add(monitor);
				this.stateMonitor.addListener(monitor);
				this.downings.observe(monitor);
				this.cluster.at(at, monitor::begin);
			}
		}
	}

	private boolean isEncodedAlways() {
		return this.schedule.wire() && this.schedule.nodes() <= Schedule.MAX_ENCODED_NODES;
	}

	private void check(StateExpectation expectation, TimedExpectation expected, long until) {
		String mismatch = this.checker.findMismatch(expectation);
		if (mismatch == null) {
			this.pendingExpectations--;
		}
		else if (this.cluster.now() >= until) {
			this.pendingExpectations--;
			String within = (expected.within() > 0) ? "not within " + Quantities.duration(expected.within()) + ": "
					: "";
			this.violations.add(expected, within + mismatch);
		}
		else {
			this.cluster.at(Math.min(until, this.cluster.now() + CHECK_INTERVAL_MS),
					() -> check(expectation, expected, until));
		}
	}

}
