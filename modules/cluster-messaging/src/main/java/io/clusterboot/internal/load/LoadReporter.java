package io.clusterboot.internal.load;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

import com.sun.management.OperatingSystemMXBean;
import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberLoad;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Samples the load of this node from the management beans of the JDK, and reports it to
 * the other members when it has changed. Runs on the timer of the node: once a second,
 * and less often in an idle process.
 */
public final class LoadReporter implements AutoCloseable {

	private static final long PERIOD_MILLIS = 1000;

	private static final long IDLE_PERIOD_MILLIS = 5000;

	private final long toTimeOfDay = System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());

	private final Notices notices;

	private final Cluster cluster;

	private final Supplier<LoadSampler> newSampler;

	private @Nullable LoadSampler sampler;

	private final Timer timer;

	private NodeId self;

	private volatile BooleanSupplier otherReport = () -> false;

	private volatile MemberLoad last = new MemberLoad(0, 0, 0, 0);

	/**
	 * Creates a reporter. Call {@link #start} to start it.
	 * @param cluster receives the reports
	 * @param queueDelay how long messages wait for their handlers, in microseconds
	 */
	public LoadReporter(Cluster cluster, DoubleSupplier queueDelay) {
		// Not during the start, because the first use of these beans takes time.
		this(cluster, () -> measured(queueDelay));
	}

	LoadReporter(Cluster cluster, Supplier<LoadSampler> newSampler) {
		this.cluster = cluster;
		this.self = cluster.self();
		this.newSampler = newSampler;
		NodeServices node = NodeServices.of(cluster);
		this.notices = node.notices();
		this.timer = node.newTimer();
	}

	private static LoadSampler measured(DoubleSupplier queueDelay) {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
		return new LoadSampler(() -> used(memory.getHeapMemoryUsage()), system::getProcessCpuLoad, system::getCpuLoad,
				queueDelay, system::getProcessCpuTime);
	}

	private static double used(MemoryUsage heap) {
		long most = (heap.getMax() > 0) ? heap.getMax() : heap.getCommitted();
		return (double) heap.getUsed() / most;
	}

	/** Starts to sample the load. */
	public void start() {
		schedule(PERIOD_MILLIS);
	}

	/**
	 * Runs another short report after each sample, which then needs no wake-up of its
	 * own.
	 * @param report returns whether it has to run again after a second
	 */
	public void alsoRun(BooleanSupplier report) {
		this.otherReport = report;
	}

	private void schedule(long millis) {
		this.timer.after(millis, () -> {
			sample();
			boolean idle = !runOtherReport() && this.sampler != null && this.sampler.isIdle();
			schedule(idle ? IDLE_PERIOD_MILLIS : PERIOD_MILLIS);
		});
	}

	private boolean runOtherReport() {
		try {
			return this.otherReport.getAsBoolean();
		}
		catch (RuntimeException | Error ex) {
			// it would end all further reports, also that of an OutOfMemoryError
			this.notices.warn("membership.report-failed",
					"This member could not report to the other members: " + Printable.clause(ex)
							+ ". Other members may show outdated data for it. "
							+ "If this repeats, report a bug unless the cause is an OutOfMemoryError",
					ex);
			return true;
		}
	}

	/**
	 * Returns the last sample, reported or not.
	 * @return the load of this node
	 */
	public MemberLoad last() {
		return this.last;
	}

	private void sample() {
		try {
			sample(this.toTimeOfDay + TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
		}
		catch (RuntimeException ex) {
			// an exception would end the timer
			this.notices
				.warn("membership.load-failed",
						"The load of this member could not be sampled: " + Printable.clause(ex)
								+ ". Other members may show outdated data for it. If this repeats, report it as a bug",
						ex);
		}
		catch (LinkageError ex) {
			// a restart would not add the module jdk.management
			Loggers.MEMBERSHIP.info("This member reports no load, because its Java runtime cannot measure it: {}",
					ex.toString());
			close();
		}
	}

	/** Takes a sample at a monotonic time in ms, and reports it if it is due. */
	void sample(long now) {
		LoadSampler sampler = this.sampler;
		if (sampler == null) {
			sampler = this.newSampler.get();
			this.sampler = sampler;
		}
		MemberLoad sample = sampler.sample(now);
		this.last = sample;
		ClusterState state = this.cluster.state();
		if (!state.self().equals(this.self)) {
			this.self = state.self();
			sampler.forget();
		}
		if (state.selfMember().isPresent() && sampler.shouldReport(sample, state.members().size(), now)) {
			if (this.cluster instanceof NodeServices.Provider node) {
				node.sendLoad(sample);
			}
			else {
				this.cluster.reportLoad(sample);
			}
		}
	}

	@Override
	public void close() {
		this.timer.close();
	}

}
