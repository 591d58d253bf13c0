package com.example.shop;

import io.clusterboot.MemberEvent;
import io.clusterboot.spring.OnOneMember;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@SpringBootApplication
@EnableScheduling
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@EventListener
	void onMember(MemberEvent event) {
		LoggerFactory.getLogger("shop").info("{} is now {}", event.member().address(), event.status());
	}

	@Scheduled(cron = "*/5 * * * * *")
	@OnOneMember("reminders")
	void sendReminders() {
		LoggerFactory.getLogger("shop").info("Sending reminders");
	}

}
