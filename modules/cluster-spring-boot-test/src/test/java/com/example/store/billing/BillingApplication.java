package com.example.store.billing;

import io.clusterboot.spring.OnOneMember;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application with a job.
 */
@SpringBootApplication
@EnableScheduling
public class BillingApplication {

	@Scheduled(fixedDelay = 1000)
	@OnOneMember("invoices")
	void sendInvoices() {
	}

}
