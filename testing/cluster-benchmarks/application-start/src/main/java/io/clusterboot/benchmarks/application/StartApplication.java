package io.clusterboot.benchmarks.application;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A small web application that prints the costs of its start, and its memory usage for
 * each line of standard input. It exits when standard input ends.
 */
@SpringBootApplication
public class StartApplication {

	/**
	 * Starts the application.
	 * @param args the arguments of Spring Boot
	 * @throws IOException if the input cannot be read
	 */
	public static void main(String[] args) throws IOException {
		try (ConfigurableApplicationContext context = SpringApplication.run(StartApplication.class, args)) {
			System.out.println(Report.ofStart(context.getBeanDefinitionCount()));
			BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			while (requests.readLine() != null) {
				System.out.println(Report.ofMemoryUsage());
			}
		}
	}

}
