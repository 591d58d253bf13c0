package io.clusterboot.benchmarks.replicas;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.internal.util.ConcurrencyUtil;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import io.clusterboot.benchmarks.local.Members;
import org.springframework.beans.factory.annotation.Value;

/**
 * A member of Hazelcast that neither contacts nor accepts other machines. The host owns
 * all partitions, and the caller is a lite member that submits entry processors. Like
 * entities, the entries are objects and have no backup.
 */
class HazelcastBeans {

	private static final String MAP = "counters";

	private static final int FACTORY_ID = 1;

	HazelcastBeans(Replica replica, Loads loads, @Value("${port}") int port, @Value("${seed}") String seed) {
		Config config = new Config().setLiteMember(replica.number() == Replica.CALLER);
		config.setProperty("hazelcast.phone.home.enabled", "false");
		config.setProperty("hazelcast.socket.server.bind.any", "false");
		config.setProperty("hazelcast.logging.type", "slf4j");
		config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(Members.HOST);
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember(seed).setRequiredMember(seed);
		config.getMapConfig(MAP).setBackupCount(0).setInMemoryFormat(InMemoryFormat.OBJECT).setStatisticsEnabled(false);
		config.getSerializationConfig()
			.addDataSerializableFactory(FACTORY_ID, (type) -> new Count(0, replica.number()));
		// with fewer than three processors, the default starts threads for each call
		ConcurrencyUtil.setDefaultAsyncExecutor(ConcurrencyUtil.CALLER_RUNS);
		IMap<String, Long> counts = Hazelcast.newHazelcastInstance(config).getMap(MAP);
		loads.addEntities((id) -> counts.executeOnKey("counter-" + id, new Count(id, replica.number())),
				(id) -> counts.submitToKey("counter-" + id, new Count(id, replica.number())));
	}

	@SuppressWarnings("serial") // Java serialization is not used
	private static final class Count implements EntryProcessor<String, Long, Item>, IdentifiedDataSerializable {

		private final int replica;

		private int id;

		private Count(int id, int replica) {
			this.id = id;
			this.replica = replica;
		}

		@Override
		public Item process(Map.Entry<String, Long> entry) {
			long count = Objects.requireNonNullElse(entry.getValue(), 0L) + 1;
			entry.setValue(count);
			return new Item(this.id, count, this.replica);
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
			out.writeInt(this.id);
		}

		@Override
		public void readData(ObjectDataInput in) throws IOException {
			this.id = in.readInt();
		}

	}

}
