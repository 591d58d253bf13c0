package io.clusterboot.internal.topics.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.time.Timings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link TopicProtocol}. The simulator has those with several members. */
class TopicProtocolTests implements TopicOutput {

	private final List<Delivery> deliveries = new ArrayList<>();

	private final List<NodeId> askedAsHub = new ArrayList<>();

	@Test
	void theLeaderIsTheHub() {
		Member leader = member(1);
		ClusterState state = state(member(3), leader, member(2)).toBuilder().leader(leader.id()).build();
		TopicProtocol protocol = new TopicProtocol(state, 3, TopicLimits.forBatchesOf(65_536), this);
		protocol.start(0);
		protocol.subscribe("news", false, 0);
		assertThat(this.askedAsHub).containsExactly(leader.id());
	}

	@ParameterizedTest
	@CsvSource({ "1, 2000", "4, 8000" })
	void theTimeoutFactorDelaysTheGap(int factor, long gapAt) {
		TopicProtocol protocol = new TopicProtocol(state(member(1), member(2)), 1, TopicLimits.forBatchesOf(65_536),
				this);
		protocol.start(0);
		protocol.stretchTimeouts(Timings.withFactor(factor)::stretch);
		protocol.subscribe("news", false, 0);
		ClusterState alone = state(member(1));
		protocol.onEvent(new MemberRemovedEvent(member(2), MemberStatus.LEAVING, alone), 0);
		protocol.onTick(alone, gapAt - 1);
		assertThat(this.deliveries).noneMatch(Delivery.Gap.class::isInstance);
		assertThat(protocol.dueAt()).isEqualTo(gapAt);
		protocol.onTick(alone, gapAt);
		assertThat(this.deliveries).anyMatch(Delivery.Gap.class::isInstance);
	}

	private static ClusterState state(Member... members) {
		return ClusterState.builder("shop", members[0].id()).members(List.of(members)).build();
	}

	private static Member member(int number) {
		return Member.builder(new NodeId(new NodeAddress("host", number), 1))
			.status(MemberStatus.UP)
			.metadata(TopicProtocol.flagOf(number))
			.build();
	}

	@Override
	public void deliver(String topic, long subscription, Delivery delivery) {
		this.deliveries.add(delivery);
	}

	@Override
	public void send(NodeId to, TopicFrame frame) {
		if (frame instanceof TopicFrame.RoundRequest) {
			this.askedAsHub.add(to);
		}
	}

	@Override
	public void requestFlush() {
	}

	@Override
	public void announce(Map<String, String> metadata) {
	}

	@Override
	public void onFinished() {
	}

}
