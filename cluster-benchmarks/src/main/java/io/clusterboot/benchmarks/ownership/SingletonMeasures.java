package io.clusterboot.benchmarks.ownership;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import io.clusterboot.benchmarks.ownership.MemberProcesses.Member;
import io.clusterboot.benchmarks.ownership.MemberProcesses.Report;
import io.clusterboot.benchmarks.ownership.SingletonMember.Event;
import org.HdrHistogram.Histogram;

/**
 * Measures how long a singleton has no owner. Each member is a process of its own.
 */
final class SingletonMeasures implements AutoCloseable {

	private static final int FIRST_PORT = 15_801;

	private final OwnershipCommand.System system;

	private final MemberProcesses members = new MemberProcesses();

	private Member owner;

	SingletonMeasures(OwnershipCommand.System system) throws Exception {
		this.system = system;
		for (int i = 0; i < SingletonMember.MEMBERS; i++) {
			start(FIRST_PORT + i);
		}
		this.owner = this.members.next(Event.STARTED).member();
		for (int i = 0; i < SingletonMember.MEMBERS; i++) {
			this.members.next(Event.READY);
		}
	}

	/**
	 * Lets owners leave.
	 * @param count how many
	 * @param pauses receives the times in ns from the end of the work at one member until
	 * its start at the next one
	 * @return the times in ns from the request to leave until the work starts at the next
	 * member
	 * @throws Exception if the singleton does not start again
	 */
	Histogram leave(int count, Histogram pauses) throws Exception {
		Histogram times = new Histogram(3);
		for (int i = 0; i < count; i++) {
			long requestedAt = SingletonMember.now();
			this.owner.process().getOutputStream().close();
			long stoppedAt = this.members.next(Event.STOPPED).micros();
			long startedAt = replaceOwner();
			times.recordValue(TimeUnit.MICROSECONDS.toNanos(startedAt - requestedAt));
			// the first use of the clock may delay the report of the end
			pauses.recordValue(TimeUnit.MICROSECONDS.toNanos(Math.max(0, startedAt - stoppedAt)));
		}
		return times;
	}

	/**
	 * Kills owners.
	 * @param count how many
	 * @return the times in ns until the work starts at the next member
	 * @throws Exception if the singleton does not start again
	 */
	Histogram crash(int count) throws Exception {
		Histogram times = new Histogram(3);
		for (int i = 0; i < count; i++) {
			long killedAt = SingletonMember.now();
			this.owner.process().destroyForcibly();
			times.recordValue(TimeUnit.MICROSECONDS.toNanos(replaceOwner() - killedAt));
		}
		return times;
	}

	/** Waits for the next owner, and starts the former one again. */
	private long replaceOwner() throws Exception {
		Report started = this.members.next(Event.STARTED);
		Member former = this.owner;
		this.owner = started.member();
		former.process().waitFor();
		start(former.port());
		this.members.next(Event.READY);
		return started.micros();
	}

	private void start(int port) throws IOException {
		this.members.start(SingletonMember.class, port, this.system.name(), Integer.toString(FIRST_PORT));
	}

	@Override
	public void close() {
		this.members.close();
	}

}
