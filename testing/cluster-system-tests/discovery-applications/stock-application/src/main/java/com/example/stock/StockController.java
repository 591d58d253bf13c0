package com.example.stock;

import java.time.Duration;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Answers with the port and the version of this instance. Requests fail while the runner
 * warms up, although the web server already listens.
 */
@RestController
class StockController implements ApplicationRunner {

	private static final Duration WARM_UP = Duration.ofSeconds(10);

	private final String instance;

	private volatile boolean warm;

	StockController(@Value("${server.port}/${spring.application.version}") String instance) {
		this.instance = instance;
	}

	@Override
	public void run(ApplicationArguments arguments) throws InterruptedException {
		Thread.sleep(WARM_UP.toMillis());
		this.warm = true;
	}

	@GetMapping("/instance")
	ResponseEntity<String> instance() {
		return this.warm ? ResponseEntity.ok(this.instance)
				: ResponseEntity.internalServerError().body(this.instance + " still warms up");
	}

}
