package io.clusterboot.internal.messaging;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.offers.Offered;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.offers.Offers.Listed;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that real nodes know what the others offer.
 */
class OfferExchangeTests {

	@Test
	void membersKnowTheHandlersOfEachOtherAsTheyComeAndGo() {
		try (Nodes nodes = new Nodes(2).announcing()) {
			await(nodes, "quotes", Offered.NO);
			Runnable removal = handle(nodes.node(1), "quotes");
			await(nodes, "quotes", Offered.YES);
			assertThat(offers(nodes).of(nodes.node(1).id()).all())
				.containsExactly(new Offer(Kind.HANDLER, "quotes", ""));
			removal.run();
			await(nodes, "quotes", Offered.NO);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void fiveThousandHandlersPassTheSmallestPayloadAndTakeNoRoomFromTheMetadata() {
		try (Nodes nodes = new Nodes(1, Nodes.patientSettings().toBuilder().maxPayloadBytes(1024).build())) {
			Nodes.Node worker = nodes.add(Nodes.patientSettings());
			nodes.announcing();
			Map<String, String> metadata = Map.of("a", "x".repeat(MetadataRoom.APPLICATION_BYTES - 1));
			assertThat(worker.runtime().putMetadata(metadata)).succeedsWithin(Patience.LIMIT);
			IntStream.range(0, 5000).forEach((number) -> handle(worker, "Größen.method" + number + "(String,int)"));
			await(nodes, "Größen.method4999(String,int)", Offered.YES);
			assertThat(offers(nodes).of(worker.id()).all()).hasSize(5000);
			assertThat(nodes.node(0).runtime().state().member(worker.id()).orElseThrow().metadata())
				.isEqualTo(metadata);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theNextIncarnationHasTheSameOffers() {
		try (Nodes nodes = new Nodes(1)) {
			Nodes.await("there is a leader", () -> nodes.node(0).runtime().state().leader() != null);
			nodes.add();
			nodes.awaitUp(2);
			nodes.announcing();
			handle(nodes.node(1), "quotes");
			await(nodes, "quotes", Offered.YES);
			NodeId former = nodes.node(1).id();
			assertThat(nodes.node(0).runtime().down(former.address())).succeedsWithin(Patience.LIMIT);
			Nodes.await("a new incarnation", () -> !nodes.node(1).id().equals(former));
			await(nodes, "quotes", Offered.YES);
			assertThat(offers(nodes).of(former)).isNull();
		}
	}

	@Test
	void kindsOfLaterBuildsAreSkippedAndAListThatChangesBeginsAnew() {
		Offer handler = new Offer(Kind.HANDLER, "a", "");
		byte[] list = new String(OfferCodec.encode(new OfferList(List.of(handler, new Offer(Kind.POOL, "b", "4")))),
				StandardCharsets.UTF_8)
			.replace("POOL", "NEXT")
			.getBytes(StandardCharsets.UTF_8);
		OfferCodec.Pages pages = new OfferCodec.Pages();
		assertThat(pages.add(OfferCodec.page(OfferCodec.request(0, 20), "earlier1", new byte[30], 100))).isEmpty();
		assertThat(pages.add(OfferCodec.page(OfferCodec.request(pages.offset(), 100), "present2", list, 100)))
			.isEmpty();
		Listed read = pages.add(OfferCodec.page(OfferCodec.request(pages.offset(), 100), "present2", list, 100))
			.orElseThrow();
		assertThat(read.digest()).isEqualTo("present2");
		assertThat(read.offers().all()).containsExactly(handler);
	}

	@Test
	void anOptionalMessageIsNoLossAndItsHandlerSeesNoMark() {
		try (Nodes nodes = new Nodes(2)) {
			CompletableFuture<Map<String, String>> headers = new CompletableFuture<>();
			nodes.node(1)
				.messenger()
				.handle(HandlerRegistration.of("news", (message) -> headers.complete(message.headers()), String.class));
			List.of("absent", "news")
				.forEach((handler) -> nodes.node(0)
					.messenger()
					.tell(nodes.node(1).id(), handler, "", OptionalMessage.mark(Map.of("a", "b"))));
			assertThat(headers).succeedsWithin(Patience.LIMIT).isEqualTo(Map.of("a", "b"));
			assertThat(nodes.node(1).messenger().undeliveredCount(Reason.NO_HANDLER)).isZero();
		}
	}

	private static Runnable handle(Nodes.Node node, String name) {
		return node.messenger().handle(HandlerRegistration.of(name, (message) -> "", String.class));
	}

	private static Offers offers(Nodes nodes) {
		return nodes.node(0).runtime().services().offers();
	}

	private static void await(Nodes nodes, String handler, Offered expected) {
		Nodes.await(handler + " is " + expected,
				() -> offers(nodes).offered(nodes.node(1).id(), Kind.HANDLER, handler) == expected);
	}

}
