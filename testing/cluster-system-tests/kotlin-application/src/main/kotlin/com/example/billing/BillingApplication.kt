package com.example.billing

import io.clusterboot.spring.ImportClusterServices
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.context.annotation.Bean
import org.springframework.scheduling.annotation.EnableScheduling

@SpringBootApplication
@EnableScheduling
@ImportClusterServices(Payments::class)
class BillingApplication {

	@Bean
	fun finalJobs(): FinalJobs = FinalJobs()

}

fun main(args: Array<String>) {
	runApplication<BillingApplication>(*args)
}
