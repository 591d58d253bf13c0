package com.example.shop;

import java.io.IOException;

import io.clusterboot.spring.OnOneMember;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A job for each way in which a singleton keeps the record of its runs. The jobs are due
 * in different seconds, so that some are due in each hand-over.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("shop.period")
class NamedJobs {

	@Bean
	Methods methods(Work work) {
		return new Methods(work);
	}

	@Bean
	Zoned zoned(Work work) {
		return new Zoned(work);
	}

	@Bean
	Pair pair(Work work) {
		return new Pair(work);
	}

	@Bean
	Tenant northTenant(Work work) {
		return new Tenant(work, "NORTH_TENANT");
	}

	@Bean
	Tenant southTenant(Work work) {
		return new Tenant(work, "SOUTH_TENANT");
	}

	record Methods(Work work) {

		@Scheduled(fixedDelayString = "${shop.delay}")
		@OnOneMember("delayed")
		void delayed() throws IOException {
			this.work.done("DELAYED");
		}

		@Scheduled(cron = "* * * * * *")
		@OnOneMember("reminder")
		void remind() throws IOException {
			this.work.done("REMINDER");
		}

	}

	@OnOneMember("zoned")
	record Zoned(Work work) {

		@Scheduled(cron = "2/${shop.period} * * * * *", zone = "Asia/Tokyo")
		void run() throws IOException {
			this.work.ran("ZONED");
		}

	}

	@OnOneMember("accounts")
	record Pair(Work work) {

		@Scheduled(cron = "4/${shop.period} * * * * *")
		void first() throws IOException {
			this.work.ran("FIRST_OF_PAIR");
		}

		@Scheduled(cron = "6/${shop.period} * * * * *")
		void second() throws IOException {
			this.work.ran("SECOND_OF_PAIR");
		}

	}

	record Tenant(Work work, String kind) {

		@Scheduled(cron = "8/${shop.period} * * * * *")
		@OnOneMember("tenants")
		void run() throws IOException {
			this.work.ran(this.kind);
		}

	}

}
