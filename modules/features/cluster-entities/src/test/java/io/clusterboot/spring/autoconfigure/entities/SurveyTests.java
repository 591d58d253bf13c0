package io.clusterboot.spring.autoconfigure.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.v1.EntityReport;
import io.clusterboot.internal.entities.v1.EntityTypeReport;
import io.clusterboot.internal.spring.endpoint.Lookup;
import io.clusterboot.internal.spring.endpoint.Survey;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.entities.EntityHostDescriptor.Unanswered;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link EntityQuery} and its {@link Survey}. Tools rely on the names in the
 * answer.
 */
class SurveyTests {

	private final Messenger messenger = mock();

	@Test
	void listsTheFiguresOfEachHostOrWhyTheyAreUnknown() {
		EntityReport report = EntityReport.newBuilder()
			.addTypes(EntityTypeReport.newBuilder()
				.setType("Room")
				.setShards(1)
				.setEntities(2)
				.setQueued(3)
				.setActivations(4)
				.setPassivations(5)
				.setDiscards(6)
				.setRejections(7)
				.setShardsMoved(8)
				.setShardsLost(9))
			.build();
		JsonNode hosts = JsonMapper.builder()
			.changeDefaultPropertyInclusion((inclusion) -> inclusion.withValueInclusion(Include.NON_NULL))
			.build()
			.valueToTree(take(answering(host(7946, "Room"), CompletableFuture.completedFuture(report)), answering(
					host(7947, "Room,Auction"),
					CompletableFuture.failedFuture(new UndeliveredException(Reason.NOT_CONNECTED, "refused")))));
		assertThat(hosts.toString()).isEqualToIgnoringWhitespace(
				"""
						[ { "type": "Auction", "member": "127.0.0.1:7947", "noAnswer": "refused" },
						  { "type": "Room", "member": "127.0.0.1:7946", "shards": 1, "instances": 2, "queued": 3, "activations": 4,
						    "passivations": 5, "discards": 6, "rejections": 7, "shardsMoved": 8, "shardsLost": 9 },
						  { "type": "Room", "member": "127.0.0.1:7947", "noAnswer": "refused" } ]""");
	}

	@Test
	void asksOnlyReachableHosts() {
		assertThat(take(FakeCluster.member(7946, MemberStatus.UP),
				host(7947, "Room").toBuilder().reachable(false).build()))
			.containsExactly(new Unanswered("Room", "127.0.0.1:7947", "it is unreachable"));
		then(this.messenger).shouldHaveNoInteractions();
	}

	@Test
	@Tag("slow")
	void frozenHostsShareOneTimeout() {
		Member[] frozen = IntStream.range(7946, 7966)
			.mapToObj((port) -> answering(host(port, "Room"), new CompletableFuture<>()))
			.toArray(Member[]::new);
		assertThat(assertTimeoutPreemptively(Duration.ofSeconds(15), () -> take(frozen))).hasSize(20)
			.endsWith(new Unanswered("Room", "127.0.0.1:7965", "timed out after 2 s"));
	}

	@Test
	void aNodeWithoutMessagingStillNamesTheHosts() {
		assertThat(EntityQuery
			.overview(new Survey(FakeCluster.state(1, host(7946, "Room")), null, UnaryOperator.identity()))
			.hosts())
			.containsExactly(new Unanswered("Room", "127.0.0.1:7946", "this member has no messaging. Ask another one"));
	}

	@Test
	void aMemberWithoutAnAnswerLeavesALookupIncomplete() {
		Survey survey = new Survey(
				FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP),
						answering(host(7947, "Room"),
								CompletableFuture.failedFuture(new UndeliveredException(Reason.NO_HANDLER, "none")))),
				this.messenger, UnaryOperator.identity());
		Lookup.Row unknown = new Lookup.Row("127.0.0.1:7947", "unknown",
				"No answer: it is starting or stopping, or does not use this feature");
		assertThat(new EntityQuery().answer(List.of("Room", "1"), survey))
			.isEqualTo(new Lookup(false, "Room '1' is on none of the members that answer", List.of(unknown)));
	}

	private List<EntityHostDescriptor> take(Member... members) {
		return EntityQuery.overview(new Survey(FakeCluster.state(1, members), this.messenger, UnaryOperator.identity()))
			.hosts();
	}

	private Member answering(Member host, CompletableFuture<Object> answer) {
		given(this.messenger.ask(eq(host.id()), any(), any(), any(), any(), any(), any())).willReturn(answer);
		return host;
	}

	private static Member host(int port, String types) {
		return FakeCluster.member(port, MemberStatus.UP, Map.of(Hosts.METADATA_KEY, types));
	}

}
