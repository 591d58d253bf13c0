package io.clusterboot.benchmarks.limits;

import java.io.IOException;
import java.io.OutputStream;

import io.clusterboot.benchmarks.local.Members;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * A member that serves buckets until its standard input ends.
 */
public final class Host {

	private Host() {
	}

	static SpringApplicationBuilder application() {
		return Members.application().properties("spring.application.name=limits", "clusterboot.bucket4j.enabled=true");
	}

	/** Runs the application with the given properties, and reports when it is ready. */
	public static void main(String[] args) throws IOException {
		application().run(args);
		System.out.println("{}");
		System.in.transferTo(OutputStream.nullOutputStream());
		System.exit(0);
	}

}
