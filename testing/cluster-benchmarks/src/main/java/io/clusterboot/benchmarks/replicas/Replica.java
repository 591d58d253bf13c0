package io.clusterboot.benchmarks.replicas;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import io.clusterboot.benchmarks.local.Members;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.support.GenericApplicationContext;

/**
 * A Spring Boot application in a process of its own. It answers each {@link Turn} on its
 * standard input with a {@link Figure}.
 *
 * @param number the part that it plays in its system
 * @param scoreboard where its listeners report
 */
record Replica(int number, Scoreboard scoreboard) {

	/** The replica that forms the cluster and leads it. */
	static final int FIRST = 0;

	/** The replica that serves calls, entities and messages. */
	static final int HOST = 1;

	/** The replica that takes the turns. */
	static final int CALLER = 2;

	/**
	 * Runs a replica. The arguments are its system, number, scoreboard and properties.
	 */
	public static void main(String[] args) throws Exception {
		// otherwise the threads of the application keep a failed replica alive
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			failure.printStackTrace(System.err);
			Runtime.getRuntime().halt(1);
		});
		Replica replica = new Replica(Integer.parseInt(args[1]), new Scoreboard(Path.of(args[2])));
		Class<?> beans = switch (Contender.valueOf(args[0])) {
			case clusterboot, baseline -> ClusterBootBeans.class;
			case redis -> RedisBeans.class;
			case hazelcast -> HazelcastBeans.class;
			case pekko -> PekkoBeans.class;
			case grpc -> GrpcBeans.class;
			case caffeine -> CacheBeans.class;
		};
		Loads loads = new Loads(replica.scoreboard());
		Members.application(beans).registerShutdownHook(false).initializers((GenericApplicationContext context) -> {
			context.registerBean(Replica.class, () -> replica);
			context.registerBean(Loads.class, () -> loads);
		}).run(args);
		System.out.println("{}");
		JsonMapper json = JsonMapper.shared();
		BufferedReader turns = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String turn = turns.readLine(); turn != null; turn = turns.readLine()) {
			System.out.println(json.writeValueAsString(loads.take(json.readValue(turn, Turn.class))));
		}
		System.exit(0);
	}

	void onEvent(Item event) {
		this.scoreboard.onItem(this.number, event);
	}

}
