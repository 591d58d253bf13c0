package io.clusterboot.internal.transport.grpc;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.v1.Wire;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests in which unknown nodes and faulty members send arbitrary messages to a real
 * node: see docs/internals/wire.md. The node throws no exception, only members change its
 * state, and all messages that it sends can be decoded.
 */
@Tag("long")
class HandshakeFuzzTests {

	private static final int MOST_STEPS = 100;

	@MethodSource("seeds")
	@FuzzTest
	void noFrameIsHandledBeforeTheHandshake(byte[] input) {
		FuzzedChoices choices = new FuzzedChoices(input);
		EmbeddedNode node = new EmbeddedNode(settings(choices));
		MessageGenerator generator = new MessageGenerator(choices, FrameFuzzTests.NODES, node.clusterId);
		for (int step = 0; step < MOST_STEPS && !choices.isUsedUp() && !node.hasEnded(); step++) {
			step(node, choices, generator);
		}
	}

	/**
	 * The settings of a node that forms a cluster, or of one that looks for a cluster.
	 */
	private static ClusterSettings settings(FuzzedChoices choices) {
		if (!choices.rarely(4)) {
			return EmbeddedNode.settings();
		}
		return EmbeddedNode.settings()
			.toBuilder()
			.seedNodes(List.of(EmbeddedNode.SELF.address(), new NodeAddress("127.0.0.1", 7002)))
			.formationTimeout(Duration.ofSeconds(1))
			.build();
	}

	private static void step(EmbeddedNode node, FuzzedChoices choices, MessageGenerator generator) {
		switch (choices.below(12)) {
			case 0 -> node.open();
			case 1 -> frame(node, choices, choices.some());
			case 2 -> greet(node, generator);
			case 3, 4, 5 -> frame(node, choices, generator.bytes(generator.frame().toByteArray()));
			case 6 -> ask(node, choices.some());
			case 7 -> ask(node, generator.bytes(generator.request().toByteArray()));
			case 8 -> node.answer(generator.bytes(generator.response().toByteArray()));
			case 9 -> node.reply(choices.next(),
					generator.bytes(choices.rarely(2) ? generator.frame().toByteArray() : Wire.Frame.newBuilder()
						.setAccepted(Wire.Accepted.newBuilder().setSelf(ValueCodec.write(FrameFuzzTests.NODES.get(1))))
						.build()
						.toByteArray()));
			case 10 -> node.breakLink(choices.next(), Disconnect.values()[choices.below(Disconnect.values().length)]);
			default -> node.pass(1L << choices.below(13));
		}
	}

	private static void greet(EmbeddedNode node, MessageGenerator generator) {
		EmbeddedNode.InboundLink inbound = node.open();
		receive(node, inbound,
				generator.bytes(Wire.Frame.newBuilder().setHello(generator.hello()).build().toByteArray()));
	}

	private static void frame(EmbeddedNode node, FuzzedChoices choices, byte[] bytes) {
		List<EmbeddedNode.InboundLink> inboundLinks = node.inboundLinks();
		EmbeddedNode.InboundLink inbound = inboundLinks.isEmpty() ? node.open() : choices.of(inboundLinks);
		receive(node, inbound, bytes);
	}

	private static void receive(EmbeddedNode node, EmbeddedNode.InboundLink inbound, byte[] bytes) {
		boolean notAccepted = !inbound.isAccepted();
		Object before = node.state();
		// messages that wait behind a Hello are read once it is accepted
		boolean alone = !inbound.hasWaiting();
		inbound.receive(bytes);
		if (notAccepted && (alone || !inbound.isAccepted())) {
			assertThat(node.state()).isEqualTo(before);
		}
	}

	private static void ask(EmbeddedNode node, byte[] bytes) {
		Object before = node.state();
		Response response = node.ask(bytes);
		if (!(response instanceof Response.Welcome) && !node.hasEnded()) {
			assertThat(node.state()).isEqualTo(before);
		}
	}

	static Stream<byte[]> seeds() {
		return FuzzSeeds.randomInput();
	}

}
