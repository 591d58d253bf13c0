package io.clusterboot.internal.jobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.ownership.Ownership;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests at which checks {@link JobFailover} moves a job that has no thread. */
@Tag("slow")
@Tag("patient")
class JobFailoverWaitTests {

	private final List<Integer> moves = new ArrayList<>();

	private int check;

	@Test
	void aJobThatReturnsWithoutARunStaysEverLonger() {
		check(3500, (now) -> this.moves.contains(now - 1) ? null : List.of(run("", this.moves.size())));
		assertThat(this.moves).containsExactly(12, 61, 254, 1023, 3424);
	}

	@Test
	void aRunRestoresTheFirstLimit() {
		check(40, (now) -> this.moves.contains(now - 1) ? List.of() : List.of(run("", this.moves.size())));
		assertThat(this.moves).containsExactly(12, 25, 38);
	}

	@Test
	void aQueueOfShortRunsStays() {
		check(200, (now) -> IntStream.range(now / 4, 100).mapToObj((number) -> run("", number)).toList());
		assertThat(this.moves).isEmpty();
	}

	@Test
	void anotherSchedulerDoesNotHideABlockedOne() {
		check(20, (now) -> List.of(run("", 0), run("other", now)));
		assertThat(this.moves).containsExactly(12);
	}

	private static WaitingJobs.Wait run(String scheduler, int number) {
		return new WaitingJobs.Wait(new JobNames("mail", "send", "bean", false, false), scheduler, number);
	}

	private void check(int checks, IntFunction<List<WaitingJobs.Wait>> waits) {
		SharedJobBoard board = mock();
		given(board.read(any())).willReturn(Optional.of(new NodeAddress("localhost", 1)));
		Ownership ownership = mock();
		given(ownership.move(any(), any())).willAnswer((call) -> {
			this.moves.add(this.check);
			return CompletableFuture.completedFuture(null);
		});
		WaitingJobs singleton = mock();
		given(singleton.isMovable()).willReturn(true);
		given(singleton.waits()).willAnswer((call) -> waits.apply(this.check));
		JobFailover failover = new JobFailover(board, ownership);
		failover.watchWaits(singleton);
		for (this.check = 1; this.check <= checks; this.check++) {
			failover.checkWaits();
		}
	}

}
