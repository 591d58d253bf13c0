package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.clusterboot.internal.entities.EntityNodes.Node;
import io.clusterboot.internal.entities.protocol.MailboxLimits;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests the limits that the types share at a caller. */
@Tag("slow")
@Tag("patient")
class BlockedTypeTests {

	private static final EntityKey OTHER = new EntityKey("Other", "a");

	private final EntityNodes nodes = new EntityNodes();

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void aTypeThatUsesAllItsAsksLeavesSomeToAnother() {
		this.nodes.types = List.of(EntityNodes.TYPE, OTHER.type());
		Node host = this.nodes.startHost();
		List<CompletableFuture<String>> blocked = IntStream.rangeClosed(0, 10_000)
			.mapToObj((i) -> host.send("id-" + i % 20, (probe) -> new CompletableFuture<>()))
			.toList();
		assertThatThrownBy(blocked.get(10_000)::join).hasMessageContaining("max-outstanding-asks");
		assertThat(host.send(OTHER, 0, CallChain.NONE, (probe) -> "served").join()).isEqualTo("served");
	}

	@Test
	void aTypeWithoutAHostLeavesRoomForAnotherToWait() {
		this.nodes.settings = new EntitySettings(Patience.or(Duration.ofSeconds(15)),
				new MailboxLimits(10, 10, 65_536, 1, 1));
		Node caller = this.nodes.startCaller();
		List<CompletableFuture<String>> unhosted = IntStream.range(0, 100)
			.mapToObj((i) -> caller.send(OTHER, 10_000, CallChain.NONE, (probe) -> null))
			.toList();
		assertThat(unhosted).filteredOn(CompletableFuture::isCompletedExceptionally).hasSizeGreaterThan(80);
		CompletableFuture<String> call = caller.send("a", (probe) -> "served");
		this.nodes.startHost();
		assertThat(call.join()).isEqualTo("served");
	}

}
