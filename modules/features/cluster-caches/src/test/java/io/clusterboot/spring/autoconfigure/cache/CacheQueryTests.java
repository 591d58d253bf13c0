package io.clusterboot.spring.autoconfigure.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.spring.endpoint.Lookup;
import io.clusterboot.internal.spring.endpoint.Survey;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link CacheQuery}. */
class CacheQueryTests {

	private final Messenger messenger = mock();

	@Test
	void aMemberWithoutAnAnswerLeavesTheCoherenceOpen() {
		Survey survey = new Survey(
				FakeCluster.state(1,
						answering(7946, CompletableFuture.completedFuture("coherent\tfine\ta later field")),
						answering(7947,
								CompletableFuture.failedFuture(
										new UndeliveredException(UndeliveredException.Reason.NO_HANDLER, "none")))),
				this.messenger, UnaryOperator.identity());
		assertThat(new CacheQuery().answer(List.of("prices"), survey))
			.isEqualTo(new CacheQuery.Coherence(false, "The cache 'prices' may not be coherent",
					List.of(new Lookup.Row("127.0.0.1:7946", "coherent", "fine"), new Lookup.Row("127.0.0.1:7947",
							"unknown", "No answer: it is starting or stopping, or does not use this feature"))));
	}

	private Member answering(int port, CompletableFuture<Object> answer) {
		Member member = FakeCluster.member(port, MemberStatus.UP);
		given(this.messenger.ask(eq(member.id()), any(), any(), any(), any(), any(), any())).willReturn(answer);
		return member;
	}

}
