package io.clusterboot.internal.spring.bucket4j;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.bucket4j.protocol.BucketRules.Copy;
import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.remote.RemoteCommand;
import io.github.bucket4j.distributed.remote.Request;
import io.github.bucket4j.distributed.remote.commands.CreateInitialStateAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.ForceAddTokensCommand;
import io.github.bucket4j.distributed.remote.commands.TryConsumeCommand;
import io.github.bucket4j.distributed.versioning.Versions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class Bucket4jRulesTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Bandwidth GREEDY = Bandwidth.builder().capacity(60).refillGreedy(60, HOUR).build();

	private static final Bandwidth INTERVAL = Bandwidth.builder().capacity(60).refillIntervally(60, HOUR).build();

	private final long now = 1_800_000_000_000L;

	private final Bucket4jRules rules = new Bucket4jRules(() -> this.now);

	@Test
	void aCopyLastsUntilItIsFull() {
		assertThat(copy(0, TryConsumeCommand.create(30), GREEDY).fullAt()).isEqualTo(this.now + HOUR.toMillis() / 2);
	}

	@Test
	void tokensBeyondTheCapacityKeepACopy() {
		assertThat(copy(0, new ForceAddTokensCommand(5), GREEDY).fullAt())
			.isGreaterThan(this.now + Duration.ofDays(36_500).toMillis());
	}

	@Test
	void anOldEmptyCopyIsEmptierThanANewOneThatIsFullLater() {
		Copy old = copy(10, TryConsumeCommand.create(60), INTERVAL);
		Copy fresh = copy(0, TryConsumeCommand.create(1), INTERVAL);
		assertThat(fresh.fullAt()).isGreaterThan(old.fullAt());
		assertEmptier(old, fresh);
	}

	@Test
	void whatACopyHasEarnedSinceItsLastChangeCounts() {
		assertEmptier(copy(0, TryConsumeCommand.create(20), GREEDY), copy(50, TryConsumeCommand.create(60), GREEDY));
	}

	@Test
	void theSlowestLimitDecides() {
		Bandwidth fast = Bandwidth.builder().capacity(100).refillGreedy(100, Duration.ofMinutes(1)).build();
		Bandwidth slow = Bandwidth.builder().capacity(1000).refillIntervally(1000, Duration.ofDays(1)).build();
		assertEmptier(copy(5, TryConsumeCommand.create(90), fast, slow),
				copy(0, TryConsumeCommand.create(80), fast, slow));
	}

	private void assertEmptier(Copy emptier, Copy fuller) {
		assertThat(this.rules.isEmptier(emptier, fuller)).isTrue();
		assertThat(this.rules.isEmptier(fuller, emptier)).isFalse();
		assertThat(this.rules.isEmptier(emptier, emptier)).isFalse();
	}

	private Copy copy(int minutesAgo, RemoteCommand<?> command, Bandwidth... limits) {
		long time = Duration.ofMillis(this.now).minusMinutes(minutesAgo).toMillis();
		Request<?> request = new Request<>(
				new CreateInitialStateAndExecuteCommand<>(new BucketConfiguration(List.of(limits)), command),
				Versions.getLatest(), null, null);
		List<Copy> written = new ArrayList<>();
		new Bucket4jRules(() -> time).run(BucketProxies.encode(request), null, written::add);
		return written.get(0);
	}

}
