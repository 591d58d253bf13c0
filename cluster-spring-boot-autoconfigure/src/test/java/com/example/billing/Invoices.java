package com.example.billing;

import java.time.Duration;
import java.time.Instant;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Examples of the page about singletons and locks. */
@Component
class Invoices {

	private final ClusterLocks locks;

	private final InvoiceRepository invoices;

	Invoices(ClusterLocks locks, InvoiceRepository invoices) {
		this.locks = locks;
		this.invoices = invoices;
	}

	@Scheduled(cron = "0 0 2 * * *")
	@OnOneMember
	void sendInvoices() {
		this.invoices.sendAll();
	}

	@Scheduled(cron = "0 0 3 1 * *", zone = "UTC")
	@OnOneMember("statements")
	void closeMonth() {
		JobRun run = JobRun.current();
		this.invoices.closeUpTo(run.dueTime(), run.token());
	}

	boolean pay(String invoice) throws InterruptedException {
		try (ClusterLock lock = this.locks.tryAcquire("invoice-" + invoice, Duration.ofSeconds(5))) {
			if (lock == null) {
				return false; // another thread or member is still working on it
			}
			this.invoices.markAsPaid(invoice, lock.token());
			return true;
		}
	}

	/** Stores invoices. */
	interface InvoiceRepository {

		void sendAll();

		void closeUpTo(Instant time, long token);

		void markAsPaid(String invoice, long token);

	}

}
