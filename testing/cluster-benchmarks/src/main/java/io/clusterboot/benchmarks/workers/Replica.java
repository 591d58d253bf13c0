package io.clusterboot.benchmarks.workers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.benchmarks.local.Members;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.ApplicationContext;

/**
 * A Spring Boot application in a process of its own. It answers each line of its standard
 * input with a number.
 */
final class Replica {

	/** Asks for the number of instances. */
	static final String ACTIVE = "active";

	/** Asks for the bytes of the heap after a collection. */
	static final String HEAP = "heap";

	/** Is followed by the arguments of {@link Outbox#fill}. */
	static final String FILL = "fill";

	/** The instances in this process, which count themselves. */
	static final AtomicInteger instances = new AtomicInteger();

	private Replica() {
	}

	/** Runs a replica. The arguments are the class of its beans, and its properties. */
	public static void main(String[] args) throws IOException, ClassNotFoundException {
		// otherwise the threads of the application keep a failed replica alive
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			failure.printStackTrace(System.err);
			Runtime.getRuntime().halt(1);
		});
		ApplicationContext context = Members.application(Class.forName(args[0])).registerShutdownHook(false).run(args);
		System.out.println("{}");
		BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = requests.readLine(); line != null; line = requests.readLine()) {
			System.out
				.println(JsonMapper.shared().writeValueAsString(Map.of("value", answer(line.split(" ", -1), context))));
		}
		System.exit(0);
	}

	private static long answer(String[] request, ApplicationContext context) {
		return switch (request[0]) {
			case ACTIVE -> instances.get();
			case HEAP -> {
				ManagementFactory.getMemoryMXBean().gc();
				yield ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
			}
			case FILL -> {
				context.getBean(Outbox.class).fill(Integer.parseInt(request[1]), Integer.parseInt(request[2]));
				yield 0;
			}
			default -> throw new IllegalArgumentException("Unknown request: " + request[0]);
		};
	}

}
