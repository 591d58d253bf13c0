package io.clusterboot.benchmarks.entities;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import com.typesafe.config.ConfigFactory;
import io.clusterboot.internal.entities.protocol.Shards;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;
import scala.concurrent.ExecutionContext;

/**
 * A shard region of Pekko and a proxy of it, with Artery over TCP. The id comes from the
 * payload, which spares Pekko an envelope and its serializer.
 */
final class PekkoPair implements Pair {

	private static final String TYPE = "Counter";

	private static final String HOST_ROLE = "host";

	private final ActorSystem host = start(HOST_ROLE);

	private final ActorSystem caller = start("caller");

	private final ActorRef proxy;

	PekkoPair() {
		Cluster first = Cluster.get(this.host);
		first.join(first.selfAddress());
		Cluster.get(this.caller).joinSeedNodes(List.of(first.selfAddress()));
		ShardRegion.MessageExtractor ids = new ShardRegion.HashCodeMessageExtractor(Shards.COUNT) {

			@Override
			public String entityId(Object message) {
				return Payload.id(Payload.entity((byte[]) message));
			}

		};
		ClusterSharding.get(this.host)
			.start(TYPE, Props.create(CountingActor.class, CountingActor::new),
					ClusterShardingSettings.create(this.host).withRole(HOST_ROLE), ids);
		this.proxy = ClusterSharding.get(this.caller).startProxy(TYPE, Optional.of(HOST_ROLE), ids);
	}

	private static ActorSystem start(String role) {
		return ActorSystem.create("entities", ConfigFactory.parseString("""
				pekko.loglevel = ERROR
				pekko.stdout-loglevel = ERROR
				pekko.actor.provider = cluster
				pekko.remote.artery.transport = tcp
				pekko.remote.artery.canonical.hostname = "127.0.0.1"
				pekko.remote.artery.canonical.port = 0
				pekko.cluster.jmx.enabled = off
				pekko.cluster.roles = [%s]
				""".formatted(role)).withFallback(ConfigFactory.load()));
	}

	@Override
	public CompletionStage<byte[]> call(String id, byte[] payload) {
		// the JDK future of Pekko starts a thread for each reply on a small machine
		CompletableFuture<byte[]> answer = new CompletableFuture<>();
		Patterns.ask(this.proxy, payload, TIMEOUT.toMillis())
			.onComplete(
					(outcome) -> outcome.isSuccess() ? answer.complete((byte[]) outcome.get())
							: answer.completeExceptionally(outcome.failed().get()),
					ExecutionContext.parasitic$.MODULE$);
		return answer;
	}

	@Override
	public void close() {
		for (ActorSystem system : List.of(this.caller, this.host)) {
			system.terminate();
			system.getWhenTerminated().toCompletableFuture().join();
		}
	}

	private static final class CountingActor extends UntypedAbstractActor {

		private final Counter counter = new Counter();

		@Override
		public void onReceive(Object message) {
			getSender().tell(this.counter.count((byte[]) message), ActorRef.noSender());
		}

	}

}
