package io.clusterboot.lighthouse;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.PropertySource;

/**
 * An application that is only a seed node: other nodes join the cluster through its fixed
 * address. It starts a web server only if {@code server.port} is set.
 */
@SpringBootApplication
@PropertySource(name = "clusterLighthouseDefaults", value = "classpath:lighthouse.properties")
public class LighthouseApplication {

	public static void main(String[] args) {
		SpringApplication.run(LighthouseApplication.class, args);
	}

}
