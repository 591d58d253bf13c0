package com.example.billing;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.spring.AfterCrash;
import io.clusterboot.spring.ClusterTasks;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.CronTrigger;

/** The examples of the pages about tasks that code schedules. */
public final class TenantTasks implements SchedulingConfigurer {

	private final List<Tenant> tenants;

	private final Supplier<String> storedCron;

	private final Consumer<String> work;

	public TenantTasks(List<Tenant> tenants, Supplier<String> storedCron, Consumer<String> work) {
		this.tenants = tenants;
		this.storedCron = storedCron;
		this.work = work;
	}

	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		for (Tenant tenant : this.tenants) {
			ClusterTasks.onOneMember("invoices-" + tenant.id())
				.schedule(registrar, new CronTask(() -> sendInvoices(tenant), tenant.cron()));
		}
		scheduleExport(registrar);
	}

	private void scheduleExport(ScheduledTaskRegistrar registrar) {
		Trigger trigger = (context) -> new CronTrigger(readCronFromDatabase()).nextExecution(context);
		ClusterTasks.onOneMember("export")
			.afterCrash(AfterCrash.REPEAT)
			.schedule(registrar, new TriggerTask(this::export, trigger));
	}

	private void sendInvoices(Tenant tenant) {
		this.work.accept(tenant.id());
	}

	private String readCronFromDatabase() {
		return this.storedCron.get();
	}

	private void export() {
		this.work.accept("export");
	}

	public record Tenant(String id, String cron) {
	}

}
