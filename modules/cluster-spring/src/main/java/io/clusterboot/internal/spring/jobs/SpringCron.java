package io.clusterboot.internal.spring.jobs;

import java.time.LocalDateTime;

import io.clusterboot.internal.jobs.schedule.Cron;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/** The cron expressions of {@code @Scheduled}. */
public record SpringCron(CronExpression expression) implements Cron {

	public SpringCron(String expression) {
		this(CronExpression.parse(expression));
	}

	@Override
	public @Nullable LocalDateTime next(LocalDateTime time) {
		return this.expression.next(time);
	}

	@Override
	public boolean matchesEachHour() {
		String hours = toString().split("\\s+", -1)[2];
		return CronExpression.parse("0 0 " + hours + " * * *").equals(CronExpression.parse("@hourly"));
	}

	@Override
	public String toString() {
		return this.expression.toString();
	}

}
