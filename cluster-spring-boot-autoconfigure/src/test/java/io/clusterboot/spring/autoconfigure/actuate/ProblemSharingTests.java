package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.internal.sharing.Finding;
import io.clusterboot.internal.sharing.ProblemSharing;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.atLeast;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/** Tests for {@link ProblemSharing}, with 500 members that never answer. */
class ProblemSharingTests {

	private final Member[] members = IntStream.range(7946, 8446)
		.mapToObj((port) -> FakeCluster.member(port, MemberStatus.UP))
		.toArray(Member[]::new);

	private final Messenger messenger = newMessenger();

	private final Problems problems = new Problems();

	private final ProblemSharing sharing = new ProblemSharing(
			new FakeCluster().show(FakeCluster.state(1, this.members)), this.problems, this.messenger);

	@AfterEach
	void close() {
		this.sharing.close();
	}

	@Test
	@SuppressWarnings("FutureReturnValueIgnored") // of verifications
	void sendsOnlyWithAProblemAndWaitsForNoMember() {
		assertThat(tickAndSend(this.sharing)).isFalse();
		then(this.messenger).should(never()).ask(any(), any(), any(), any(), any(), any());
		given(this.messenger.ask(any(), any(), any(), any(), any(), any())).willReturn(new CompletableFuture<>());
		this.problems.add(() -> List.of(new Problem(Problem.Type.SPLIT, "cut")));
		long began = System.nanoTime();
		IntStream.range(0, 5).forEach((tick) -> assertThat(tickAndSend(this.sharing)).isTrue());
		this.sharing.close();
		int pauses = (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) / 4;
		then(this.messenger).should(atLeast(499)).ask(any(), any(), eq("split\tcut"), any(), any(), any());
		int allowedSends = 499 * (1 + pauses);
		then(this.messenger).should(atMost(allowedSends)).ask(any(), any(), any(), any(), any(), any());
	}

	@Test
	@SuppressWarnings("FutureReturnValueIgnored") // of verifications
	void awaitsItsTurnAndSharesNoProblemThatFiveOthersHaveShared() throws Exception {
		Messenger messenger = newMessenger();
		given(messenger.ask(any(), any(), any(), any(), any(), any())).willReturn(new CompletableFuture<>());
		Member[] members = IntStream.rangeClosed(7936, 7946)
			.mapToObj((port) -> FakeCluster.member(port, MemberStatus.UP))
			.toArray(Member[]::new);
		ProblemSharing eleventh = new ProblemSharing(
				new FakeCluster()
					.show(ClusterState.builder("test", members[10].id()).members(List.of(members)).build()),
				this.problems, messenger);
		this.problems
			.add(() -> List.of(new Problem(Problem.Type.SPLIT, "cut"), new Problem(Problem.Type.SLOW_WORK, "slow")));
		tickAndSend(eleventh);
		tickAndSend(eleventh);
		then(messenger).should(never()).ask(any(), any(), any(), any(), any(), any());
		ArgumentCaptor<HandlerRegistration> registration = ArgumentCaptor.captor();
		then(messenger).should().handle(registration.capture());
		for (int i = 0; i < 5; i++) {
			registration.getValue()
				.handler()
				.handle(new IncomingMessage("split\tcut", "", members[i].id(), "", Map.of()));
		}
		tickAndSend(eleventh);
		then(messenger).should(atLeast(10)).ask(any(), any(), eq("slow-work\tslow"), any(), any(), any());
		then(messenger).should(never()).ask(any(), any(), contains("split"), any(), any(), any());
		eleventh.close();
	}

	@Test
	void keepsAReportOfALaterVersionUntilItIsWithdrawn() throws Exception {
		ArgumentCaptor<HandlerRegistration> registration = ArgumentCaptor.captor();
		then(this.messenger).should().handle(registration.capture());
		registration.getValue()
			.handler()
			.handle(new IncomingMessage("new-type\ttext\tnew field", "", this.members[1].id(), "", Map.of()));
		assertThat(this.sharing.reportedBy(this.members[1].id())).containsExactly(new Finding("new-type", "text"));
		registration.getValue().handler().handle(new IncomingMessage("", "", this.members[1].id(), "", Map.of()));
		assertThat(this.sharing.reportedBy(this.members[1].id())).isEmpty();
	}

	private static boolean tickAndSend(ProblemSharing sharing) {
		boolean hasProblems = sharing.tick();
		CompletableFuture.runAsync(() -> {
		}, (Executor) ReflectionTestUtils.getField(sharing, "timer")).join();
		return hasProblems;
	}

	private static Messenger newMessenger() {
		Messenger messenger = mock();
		given(messenger.handle(any())).willReturn(mock(Runnable.class));
		return messenger;
	}

}
