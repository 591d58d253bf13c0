package io.clusterboot.benchmarks.services;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The last service of a request. It answers with the name of its instance.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public final class StockApplication {

	private final String instance;

	StockApplication(@Value("${instance}") String instance) {
		this.instance = instance;
	}

	public static void main(String[] args) {
		new SpringApplicationBuilder(StockApplication.class).profiles("stock").run(args);
	}

	@PostMapping("/reservations")
	String reserve() {
		return this.instance;
	}

}
