package io.clusterboot.benchmarks.local;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;

/**
 * Starts members of a Pekko cluster on loopback, with Artery over TCP.
 */
public final class LoopbackPekko {

	private static final String NAME = "benchmark";

	private LoopbackPekko() {
	}

	/**
	 * Starts a member with further settings in HOCON. The others are the defaults, except
	 * that the start may take longer, as on a slow machine.
	 */
	public static ActorSystem start(int port, int seedPort, String settings) {
		return ActorSystem.create(NAME, ConfigFactory.parseString(settings + """
				pekko.actor.provider = cluster
				pekko.remote.artery.canonical { hostname = "%s", port = %d }
				pekko.remote.artery.bind.bind-timeout = 120s
				pekko.logger-startup-timeout = 120s
				pekko.actor.creation-timeout = 120s
				pekko.cluster.seed-nodes = ["%s"]
				pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
				pekko.loglevel = ERROR
				pekko.stdout-loglevel = ERROR
				""".formatted(Members.HOST, port, address(seedPort))).withFallback(ConfigFactory.load()));
	}

	/** Returns the address of the member with a port. */
	public static Address address(int port) {
		return new Address("pekko", NAME, Members.HOST, port);
	}

}
