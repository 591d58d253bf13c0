package io.clusterboot.benchmarks.entities;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.util.ConcurrencyUtil;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.local.Members;

/**
 * A member of Hazelcast that owns all partitions, and a lite member that submits entry
 * processors. Like entities, the entries are objects and have no backup.
 */
final class HazelcastPair implements Pair {

	private static final String MAP = "counters";

	private static final int FACTORY_ID = 1;

	private final Executor defaultExecutor = ConcurrencyUtil.getDefaultAsyncExecutor();

	private final HazelcastInstance host;

	private final HazelcastInstance caller;

	private final IMap<String, Integer> counts;

	HazelcastPair() {
		List<Integer> ports = FreePorts.find(2);
		this.host = Hazelcast.newHazelcastInstance(config(ports.get(0), ports.get(0)));
		this.caller = Hazelcast.newHazelcastInstance(config(ports.get(1), ports.get(0)).setLiteMember(true));
		this.counts = this.caller.getMap(MAP);
		// with fewer than three processors, the default starts threads for each call
		ConcurrencyUtil.setDefaultAsyncExecutor(ConcurrencyUtil.CALLER_RUNS);
	}

	/** Configures a member that neither contacts nor accepts other machines. */
	private static Config config(int port, int seedPort) {
		Config config = new Config("node-" + port);
		config.setProperty("hazelcast.phone.home.enabled", "false");
		config.setProperty("hazelcast.socket.server.bind.any", "false");
		config.setProperty("hazelcast.logging.type", "slf4j");
		config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(Members.HOST);
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember(Members.HOST + ":" + seedPort);
		config.getMapConfig(MAP).setBackupCount(0).setInMemoryFormat(InMemoryFormat.OBJECT).setStatisticsEnabled(false);
		config.getSerializationConfig().addDataSerializableFactory(FACTORY_ID, (type) -> new Count(new byte[0]));
		return config;
	}

	@Override
	public CompletionStage<byte[]> call(String id, byte[] payload) {
		return this.counts.submitToKey(id, new Count(payload));
	}

	@Override
	public void close() {
		ConcurrencyUtil.setDefaultAsyncExecutor(this.defaultExecutor);
		this.caller.getLifecycleService().terminate();
		this.host.getLifecycleService().terminate();
	}

	@SuppressWarnings("serial") // Java serialization is not used
	private static final class Count implements EntryProcessor<String, Integer, byte[]>, IdentifiedDataSerializable {

		private byte[] payload;

		private Count(byte[] payload) {
			this.payload = payload;
		}

		@Override
		public byte[] process(Map.Entry<String, Integer> entry) {
			int count = Objects.requireNonNullElse(entry.getValue(), 0) + 1;
			entry.setValue(count);
			return Payload.setCount(this.payload, count);
		}

		@Override
		public int getFactoryId() {
			return FACTORY_ID;
		}

		@Override
		public int getClassId() {
			return 1;
		}

		@Override
		public void writeData(ObjectDataOutput out) throws IOException {
			out.writeByteArray(this.payload);
		}

		@Override
		public void readData(ObjectDataInput in) throws IOException {
			this.payload = Objects.requireNonNull(in.readByteArray());
		}

	}

}
