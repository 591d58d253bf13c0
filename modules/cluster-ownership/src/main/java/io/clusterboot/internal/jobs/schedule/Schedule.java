package io.clusterboot.internal.jobs.schedule;

import java.time.Instant;

/**
 * One {@code @Scheduled} annotation of one bean on this member. Two equal annotations are
 * two schedules, so a schedule equals only itself.
 */
public final class Schedule {

	private final String method;

	private final String bean;

	private final SchedulePolicy policy;

	private final Instant appeared;

	/**
	 * Creates a schedule.
	 * @param bean the name of the bean, different for each bean with this method
	 * @param appeared since when this member has had it
	 */
	public Schedule(String method, String bean, SchedulePolicy policy, Instant appeared) {
		this.method = method;
		this.bean = bean;
		this.policy = policy;
		this.appeared = appeared;
	}

	String method() {
		return this.method;
	}

	String bean() {
		return this.bean;
	}

	public SchedulePolicy policy() {
		return this.policy;
	}

	public Instant appeared() {
		return this.appeared;
	}

}
