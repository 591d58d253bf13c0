package io.clusterboot.internal.spring.ownership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import org.jspecify.annotations.Nullable;

import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * The beans and scheduled methods of one {@code @OnOneMember} name. They run while this
 * member owns the name.
 */
final class Singleton implements KeyOwner {

	private static final String SEPARATOR = ";";

	private final String name;

	private final String role;

	private final List<Lifecycle> beans = new ArrayList<>();

	private final List<OwnedSchedule> schedules = new ArrayList<>();

	/** When each schedule last ran, on any member. This is the checkpoint. */
	private final Map<String, String> lastRuns = new TreeMap<>();

	/** Prevents an older checkpoint from replacing a newer one. */
	private final Lock saving = new ReentrantLock();

	private @Nullable KeyClaim granted;

	Singleton(String name, String role) {
		this.name = name;
		this.role = role;
	}

	String name() {
		return this.name;
	}

	String role() {
		return this.role;
	}

	synchronized void add(Lifecycle bean) {
		this.beans.add(bean);
		this.beans.sort(Comparator.comparingInt(Singleton::phase));
	}

	private static int phase(Lifecycle bean) {
		return (bean instanceof Phased phased) ? phased.getPhase() : 0;
	}

	/** Adds a schedule, which may happen while this member owns the name. */
	synchronized void add(OwnedSchedule schedule) {
		this.schedules.add(schedule);
		if (this.granted != null) {
			schedule.start(this.granted);
		}
	}

	synchronized void remove(OwnedSchedule schedule) {
		this.schedules.remove(schedule);
	}

	/** Returns the id of the next schedule, as several may have the same name. */
	synchronized String scheduleId(String name) {
		long others = this.schedules.stream().filter((schedule) -> schedule.name().equals(name)).count();
		return (others == 0) ? name : name + "#" + (others + 1);
	}

	@Override
	public void onGranted(KeyClaim claim) {
		List<Lifecycle> starting;
		synchronized (this) {
			starting = List.copyOf(this.beans);
			this.lastRuns.clear();
			this.lastRuns.putAll(parse(claim.checkpoint()));
		}
		startAll(starting);
		synchronized (this) {
			this.granted = claim;
			this.schedules.forEach((schedule) -> schedule.start(claim));
		}
	}

	/** If one cannot start, the others must not continue without it. */
	private static void startAll(List<Lifecycle> beans) {
		for (int i = 0; i < beans.size(); i++) {
			try {
				beans.get(i).start();
			}
			catch (RuntimeException | Error ex) {
				stopAll(beans.subList(0, i), false);
				throw ex;
			}
		}
	}

	/**
	 * Stops beans in reverse order, and waits for all of them. If that is urgent, or
	 * after an interruption, one does not wait for another.
	 */
	private static void stopAll(List<Lifecycle> beans, boolean urgent) {
		List<CountDownLatch> ends = new ArrayList<>();
		boolean inTurn = !urgent;
		for (int i = beans.size() - 1; i >= 0; i--) {
			CountDownLatch end = stop(beans.get(i));
			ends.add(end);
			inTurn = inTurn && awaitUnlessInterrupted(end::await);
		}
		ends.forEach((end) -> await(end::await));
	}

	@Override
	public void onRevoked(KeyClaim claim) throws InterruptedException {
		List<OwnedSchedule> stopping;
		List<Lifecycle> started;
		synchronized (this) {
			this.granted = null;
			stopping = List.copyOf(this.schedules);
			started = List.copyOf(this.beans);
		}
		stopping.forEach((schedule) -> schedule.stop(false));
		boolean urgent = !claim.isOwner()
				|| !stopping.stream().allMatch((schedule) -> awaitUnlessInterrupted(schedule::awaitEnd));
		if (urgent) {
			stopping.forEach((schedule) -> schedule.stop(true));
		}
		stopAll(started, urgent);
		stopping.forEach((schedule) -> await(schedule::awaitEnd));
		if (claim.isOwner() && !stopping.isEmpty()) {
			saveCheckpoint(claim);
		}
	}

	/** Returns false if the lease or the time for the shutdown ends before the work. */
	private static boolean awaitUnlessInterrupted(Work work) {
		try {
			work.awaitEnd();
			return true;
		}
		catch (InterruptedException ex) {
			return false;
		}
	}

	private static void await(Work work) {
		while (!awaitUnlessInterrupted(work)) {
			// The key must not be released while its work still runs.
		}
	}

	private static CountDownLatch stop(Lifecycle bean) {
		CountDownLatch end = new CountDownLatch(1);
		try {
			if (bean.isRunning()) {
				if (bean instanceof SmartLifecycle smart) {
					smart.stop(end::countDown);
					return end;
				}
				bean.stop();
			}
		}
		catch (RuntimeException ex) {
			Loggers.OWNERSHIP.warn("{} failed to stop", bean, ex);
		}
		end.countDown();
		return end;
	}

	/** Returns when a schedule last ran, on any member; null if this is unknown. */
	synchronized @Nullable String lastRun(String schedule) {
		return this.lastRuns.get(schedule);
	}

	/** Records when a schedule last ran; null if this is unknown. */
	synchronized void setLastRun(String schedule, @Nullable String time) {
		this.lastRuns.compute(schedule, (key, before) -> time);
	}

	/** Saves the last runs for the next owner; see {@link KeyClaim#saveCheckpoint}. */
	boolean saveCheckpoint(KeyClaim claim) throws InterruptedException {
		this.saving.lockInterruptibly();
		try {
			return claim.saveCheckpoint(checkpoint());
		}
		finally {
			this.saving.unlock();
		}
	}

	private synchronized String checkpoint() {
		List<String> entries = new ArrayList<>();
		this.lastRuns.forEach((schedule, time) -> entries.add(schedule + "=" + time));
		return String.join(SEPARATOR, entries);
	}

	private static Map<String, String> parse(String checkpoint) {
		Map<String, String> lastRuns = new TreeMap<>();
		for (String entry : checkpoint.split(SEPARATOR)) {
			int end = entry.lastIndexOf('=');
			if (end > 0) {
				lastRuns.put(entry.substring(0, end), entry.substring(end + 1));
			}
		}
		return lastRuns;
	}

	private interface Work {

		void awaitEnd() throws InterruptedException;

	}

}
