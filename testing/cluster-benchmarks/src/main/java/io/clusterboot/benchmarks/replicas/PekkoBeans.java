package io.clusterboot.benchmarks.replicas;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.benchmarks.local.LoopbackPekko;
import io.clusterboot.benchmarks.local.Members;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.serialization.JSerializer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Value;

/**
 * A member of a Pekko cluster. The caller asks and tells an actor on the host, and items
 * travel as JSON.
 */
class PekkoBeans {

	private static final String ACTOR = "catalog";

	/** Pekko drops messages if its queue is shorter than the window of the feed. */
	private static final String SETTINGS = """
			pekko.actor.serializers.item = "%s"
			pekko.actor.serialization-bindings { "%s" = item }
			pekko.remote.artery.advanced.outbound-message-queue-size = 16384
			pekko.cluster.min-nr-of-members = 3
			pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
			""".formatted(ItemSerializer.class.getName(), Item.class.getName());

	PekkoBeans(Replica replica, Loads loads, @Value("${port}") int port, @Value("${seed-port}") int seedPort,
			@Value("${host-port}") int hostPort) throws Exception {
		ActorSystem system = LoopbackPekko.start(port, seedPort, SETTINGS);
		system.actorOf(Props.create(Catalog.class, () -> new Catalog(replica)), ACTOR);
		CompletableFuture<Boolean> up = new CompletableFuture<>();
		Cluster.get(system).registerOnMemberUp((Runnable) () -> up.complete(true));
		up.get(Members.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		ActorRef host = system.actorSelection(LoopbackPekko.address(hostPort) + "/user/" + ACTOR)
			.resolveOne(Members.TIMEOUT)
			.toCompletableFuture()
			.get();
		loads.addCalls(Measure.call,
				(key) -> (Item) Patterns.ask(host, key, Members.TIMEOUT).toCompletableFuture().join());
		loads.addMessages((message) -> host.tell(message, ActorRef.noSender()));
	}

	private static final class Catalog extends AbstractActor {

		private final Replica replica;

		private Catalog(Replica replica) {
			this.replica = replica;
		}

		@Override
		public Receive createReceive() {
			return receiveBuilder()
				.match(Integer.class, (key) -> getSender().tell(new Item(key, 0, this.replica.number()), getSelf()))
				.match(Item.class, (message) -> this.replica.scoreboard().onItem(Scoreboard.MESSAGES, message))
				.build();
		}

	}

	static final class ItemSerializer extends JSerializer {

		@Override
		public int identifier() {
			return 1000;
		}

		@Override
		public boolean includeManifest() {
			return false;
		}

		@Override
		public byte[] toBinary(Object item) {
			return JsonMapper.shared().writeValueAsBytes(item);
		}

		@Override
		public Object fromBinaryJava(byte[] json, @Nullable Class<?> manifest) {
			return JsonMapper.shared().readValue(json, Item.class);
		}

	}

}
