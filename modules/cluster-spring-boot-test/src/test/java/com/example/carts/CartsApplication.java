package com.example.carts;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * An application with a job.
 */
@SpringBootApplication
@EnableScheduling
class CartsApplication {

}
