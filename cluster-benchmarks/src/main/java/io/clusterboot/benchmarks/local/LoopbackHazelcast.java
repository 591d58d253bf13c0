package io.clusterboot.benchmarks.local;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;

/**
 * Configures members of Hazelcast that neither contact nor accept other machines.
 */
public final class LoopbackHazelcast {

	private static final String HOST = "127.0.0.1";

	private LoopbackHazelcast() {
	}

	/**
	 * Creates the configuration of a member.
	 * @param port the port of the member
	 * @param seedPort the port of the member that it joins
	 * @return the configuration, with defaults for all but the network and the log
	 */
	public static Config config(int port, int seedPort) {
		Config config = new Config("node-" + port);
		config.setProperty("hazelcast.phone.home.enabled", "false");
		config.setProperty("hazelcast.socket.server.bind.any", "false");
		config.setProperty("hazelcast.logging.type", "slf4j");
		config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(HOST);
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember(HOST + ":" + seedPort);
		return config;
	}

}
