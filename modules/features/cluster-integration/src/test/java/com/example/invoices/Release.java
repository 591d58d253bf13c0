package com.example.invoices;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import javax.sql.DataSource;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/**
 * The releases of an application on its way from ShedLock, and shortcuts that are unsafe.
 */
enum Release {

	ORIGINAL(ShortLock.class, ShedLock.class, Table.class),

	STEP_1(LongLock.class, ShedLock.class, Table.class, Starter.class),

	STEP_2(Checked.class, ShedLock.class, Table.class, Starter.class),

	STEP_3(WithoutShedLock.class, Starter.class),

	WITHOUT_THE_PROVIDER(ShortLock.class, ShedLock.class, Starter.class),

	STEP_2_WITHOUT_THE_CHECK(Unchecked.class, ShedLock.class, Table.class, Starter.class);

	private final Class<?> job;

	@SuppressWarnings("ImmutableEnumChecker") // List.of
	private final List<Class<?>> configurations;

	Release(Class<?> job, Class<?>... configurations) {
		this.job = job;
		this.configurations = List.of(configurations);
	}

	Class<?> job() {
		return this.job;
	}

	List<Class<?>> configurations(InterceptMode mode) {
		Class<?> shedLock = (mode == InterceptMode.PROXY_METHOD) ? ShedLock.class : ProxyScheduler.class;
		return this.configurations.stream()
			.<Class<?>>map((type) -> (type == ShedLock.class) ? shedLock : type)
			.toList();
	}

	boolean hasOnOneMember() {
		return ClassUtils.getMethod(this.job, "sendInvoices").isAnnotationPresent(OnOneMember.class);
	}

	interface Invoices {

		void sendAll();

	}

	abstract static class InvoiceJob {

		@Autowired
		Invoices invoices;

	}

	static class ShortLock extends InvoiceJob {

		@Scheduled(cron = "0 0 2 * * *", zone = "UTC")
		@SchedulerLock(name = "invoices", lockAtMostFor = "1h")
		public void sendInvoices() {
			this.invoices.sendAll();
		}

	}

	static class LongLock extends InvoiceJob {

		@Scheduled(cron = "0 0 2 * * *", zone = "UTC")
		@SchedulerLock(name = "invoices", lockAtLeastFor = "10m", lockAtMostFor = "1h")
		public void sendInvoices() {
			this.invoices.sendAll();
		}

	}

	static class Checked extends InvoiceJob {

		@Scheduled(cron = "0 0 2 * * *", zone = "UTC")
		@SchedulerLock(name = "invoices", lockAtLeastFor = "10m", lockAtMostFor = "1h")
		@OnOneMember("invoices")
		public void sendInvoices() {
			Instant limit = ClockProvider.now().minus(Duration.ofMinutes(5));
			if (JobRun.find().filter((run) -> run.dueTime().isBefore(limit)).isPresent()) {
				return; // an old replica may have done this run
			}
			this.invoices.sendAll();
		}

	}

	static class Unchecked extends InvoiceJob {

		@Scheduled(cron = "0 0 2 * * *", zone = "UTC")
		@SchedulerLock(name = "invoices", lockAtLeastFor = "10m", lockAtMostFor = "1h")
		@OnOneMember("invoices")
		public void sendInvoices() {
			this.invoices.sendAll();
		}

	}

	static class WithoutShedLock extends InvoiceJob {

		@Scheduled(cron = "0 0 2 * * *", zone = "UTC")
		@OnOneMember("invoices")
		public void sendInvoices() {
			this.invoices.sendAll();
		}

	}

	@EnableSchedulerLock(defaultLockAtMostFor = "1h")
	static class ShedLock {

	}

	@SuppressWarnings("removal")
	@EnableSchedulerLock(defaultLockAtMostFor = "1h", interceptMode = InterceptMode.PROXY_SCHEDULER)
	static class ProxyScheduler {

	}

	static class Table {

		@Bean
		LockProvider lockProvider(DataSource dataSource) {
			return new JdbcTemplateLockProvider(dataSource);
		}

	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterShedLockAutoConfiguration.class })
	static class Starter {

	}

}
