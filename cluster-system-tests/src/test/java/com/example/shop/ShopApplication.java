package com.example.shop;

import io.clusterboot.spring.OnOneMember;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@SpringBootApplication
@EnableScheduling
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@Scheduled(cron = "*/5 * * * * *")
	@OnOneMember("reminders")
	void sendReminders() {
		LoggerFactory.getLogger("shop").info("Sending reminders");
	}

}
