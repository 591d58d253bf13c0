package io.clusterboot.internal.jobs.schedule;

import java.time.LocalDateTime;

import org.springframework.scheduling.support.CronExpression;

/** The cron expressions of {@code @Scheduled}. */
public record ParsedCron(CronExpression expression) implements Cron {

	public ParsedCron(String expression) {
		this(CronExpression.parse(expression));
	}

	@Override
	public LocalDateTime next(LocalDateTime time) {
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
