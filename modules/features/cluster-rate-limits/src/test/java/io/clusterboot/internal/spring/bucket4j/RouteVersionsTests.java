package io.clusterboot.internal.spring.bucket4j;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.MutableBucketEntry;
import io.github.bucket4j.distributed.remote.RemoteBucketState;
import io.github.bucket4j.distributed.remote.RemoteCommand;
import io.github.bucket4j.distributed.remote.commands.CheckConfigurationVersionAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.ConsumeAsMuchAsPossibleCommand;
import io.github.bucket4j.distributed.remote.commands.CreateInitialStateAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.CreateInitialStateWithVersionOrReplaceConfigurationAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.ReplaceConfigurationCommand;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RouteVersionsTests {

	private static final long ALL = Long.MAX_VALUE;

	private final MutableBucketEntry bucket = new MutableBucketEntry((RemoteBucketState) null);

	private long nanos;

	@Test
	void aLoweredLimitAppliesAtOnce() {
		take(perHour(100), 10);
		assertThat(take(perHour(5), ALL)).isEqualTo(5);
		pass(Duration.ofMinutes(12));
		assertThat(take(perHour(5), ALL)).isEqualTo(1);
	}

	@Test
	void aRaisedLimitGrantsWhatItExceedsEachEarlierOneBy() {
		assertThat(List.of(5, 100, 5, 100, 5, 120)).map((capacity) -> take(perHour(capacity), ALL))
			.containsExactly(5L, 95L, 0L, 0L, 0L, 20L);
	}

	@Test
	void aChangedPeriodApplies() {
		take(perHour(60), ALL);
		Bandwidth faster = Bandwidth.builder().capacity(60).refillGreedy(60, Duration.ofMinutes(1)).build();
		assertThat(take(faster, ALL)).isZero();
		pass(Duration.ofSeconds(10));
		assertThat(take(faster, ALL)).isEqualTo(10);
	}

	@Test
	void theHighestCapacityHasAVersionOfARoute() {
		take(Bandwidth.builder().capacity(ALL).refillGreedy(1, Duration.ofHours(1)).build(), 1);
		assertThat(take(perHour(5), ALL)).isEqualTo(5);
	}

	@Test
	void alternatingLimitsAdmitNoMoreThanTheHigherOne() {
		long seed = Long.getLong("routes.seed", 1);
		Random random = new Random(seed);
		long admitted = 0;
		for (int second = 0; second < 3600; second++) {
			admitted += take(perHour(random.nextBoolean() ? 5 : 100), 1 + random.nextInt(3));
			pass(Duration.ofSeconds(1));
		}
		assertThat(admitted).as("with -Droutes.seed=%d", seed).isBetween(10L, 200L);
	}

	@Test
	void aBucketWithoutAVersionKeepsItsTokensAndStaysUsableWithoutOne() {
		assertThat(takeWithoutVersion(perHour(100), 98)).isEqualTo(98);
		assertThat(take(perHour(5), 1)).isEqualTo(1);
		assertThat(take(perHour(100), 0)).isZero();
		assertThat(takeWithoutVersion(perHour(100), ALL)).isEqualTo(1);
	}

	@Test
	void aReplacedConfigurationLastsUntilTheLimitOfTheRouteChanges() {
		take(perHour(5), 1);
		execute(new ReplaceConfigurationCommand(configuration(perHour(50)), TokensInheritanceStrategy.RESET));
		assertThat(take(perHour(5), 20)).isEqualTo(20);
		assertThat(take(perHour(6), ALL)).isEqualTo(6);
	}

	@Test
	void aVersionOfTheApplicationWins() {
		take(perHour(5), 1);
		assertThat(take(perHour(50), 0, 10)).isEqualTo(10);
		assertThat(take(perHour(6), 10)).isEqualTo(10);
		assertThat(take(perHour(7), -1, 10)).as("with an older version").isEqualTo(10);
	}

	private void pass(Duration time) {
		this.nanos += TimeUnit.NANOSECONDS.convert(time);
	}

	private long take(Bandwidth limit, long tokens) {
		return take(limit, RouteVersions.of(limit), tokens);
	}

	/**
	 * Sends the commands of a proxy with {@code withImplicitConfigurationReplacement}.
	 */
	private long take(Bandwidth limit, long version, long tokens) {
		RemoteCommand<Long> command = new ConsumeAsMuchAsPossibleCommand(tokens);
		CommandResult<?> result = execute(new CheckConfigurationVersionAndExecuteCommand<>(command, version));
		if (result.isBucketNotFound() || result.isConfigurationNeedToBeReplaced()) {
			result = execute(new CreateInitialStateWithVersionOrReplaceConfigurationAndExecuteCommand<>(
					configuration(limit), command, version, TokensInheritanceStrategy.ADDITIVE));
		}
		return (Long) result.getData();
	}

	private long takeWithoutVersion(Bandwidth limit, long tokens) {
		return (Long) execute(new CreateInitialStateAndExecuteCommand<>(configuration(limit),
				new ConsumeAsMuchAsPossibleCommand(tokens)))
			.getData();
	}

	private CommandResult<?> execute(RemoteCommand<?> command) {
		return RouteVersions.execute(command, this.bucket, this.nanos);
	}

	private static BucketConfiguration configuration(Bandwidth limit) {
		return new BucketConfiguration(List.of(limit));
	}

	private static Bandwidth perHour(int capacity) {
		return Bandwidth.builder().capacity(capacity).refillGreedy(capacity, Duration.ofHours(1)).build();
	}

}
