package com.example.shop;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Invoices {

	@Scheduled(cron = "*/10 * * * * *", zone = "UTC")
	@OnOneMember("invoices")
	void send() {
		LoggerFactory.getLogger("shop").info("Sending the invoices up to {}", JobRun.current().dueTime());
	}

}
