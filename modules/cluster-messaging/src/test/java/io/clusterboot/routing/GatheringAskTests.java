package io.clusterboot.routing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.routing.Router.AskRequest;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link GatheringAsk}.
 */
class GatheringAskTests {

	private final RouterFixture on = new RouterFixture(RoutingStrategy.BROADCAST);

	private CompletableFuture<GatheredAnswers<String>> gather(RouterFixture on) {
		return on.router
			.gather(new AskRequest<>("request", Map.of(), null, String.class, RouterFixture.TIMEOUT, false));
	}

	@Test
	void endsWhenEachMemberHasAnsweredOrFailed() {
		this.on.members.up(1, 2, 3);
		CompletableFuture<GatheredAnswers<String>> all = gather(this.on);
		List<FakeSender.Sent> asks = this.on.sender.pending();
		asks.get(0).answer().complete("one");
		asks.get(1)
			.answer()
			.completeExceptionally(new HandlerFailedException(FakeMembers.id(1), "quote", "Sold", "sold out"));
		assertThat(all).isNotDone();
		asks.get(2).answer().complete(null);
		assertThat(all).isCompleted();
		assertThat(all.join().answers()).hasSize(2)
			.containsEntry(FakeMembers.id(1), "one")
			.containsEntry(FakeMembers.id(3), null);
		assertThat(all.join().failures()).containsOnlyKeys(FakeMembers.id(2));
		assertThat(all.join().isComplete()).isFalse();
	}

	@Test
	void reportsUnreachableMembersAsFailures() {
		this.on.sender.answer("quote");
		this.on.members.up(1, 2).reachable(2, false);
		GatheredAnswers<String> all = gather(this.on).join();
		assertThat(all.answers()).containsOnlyKeys(FakeMembers.id(1));
		assertThat(all.failures().get(FakeMembers.id(2))).isInstanceOfSatisfying(UndeliveredException.class,
				(failure) -> assertThat(failure.reason()).isEqualTo(Reason.NOT_CONNECTED));
	}

	@Test
	void waitsForTheFirstMember() {
		this.on.sender.answer("quote");
		CompletableFuture<GatheredAnswers<String>> all = gather(this.on);
		this.on.time.pass(Duration.ofSeconds(4));
		assertThat(all).isNotDone();
		this.on.members.up(1);
		assertThat(all.join().isComplete()).isTrue();
		assertThat(this.on.sender.sent.get(0).timeout()).isEqualTo(RouterFixture.TIMEOUT.minusSeconds(4));
	}

	@Test
	void failsWithoutAMember() {
		CompletableFuture<GatheredAnswers<String>> all = gather(this.on);
		this.on.time.pass(Duration.ofSeconds(5));
		assertThat(RouterFixture.reason(all)).isEqualTo(Reason.NO_ROUTEE);
	}

	@Test
	void rejectsARouterWithAPool() {
		RouterFixture pool = new RouterFixture(
				RouterFixture.settings(RoutingStrategy.ROUND_ROBIN).toBuilder().pool(new PoolSettings(1, 2)).build());
		assertThatIllegalStateException().isThrownBy(() -> gather(pool)).withMessageContaining("pool");
	}

}
