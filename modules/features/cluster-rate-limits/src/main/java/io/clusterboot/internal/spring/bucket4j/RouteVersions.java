package io.clusterboot.internal.spring.bucket4j;

import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.MutableBucketEntry;
import io.github.bucket4j.distributed.remote.RemoteBucketState;
import io.github.bucket4j.distributed.remote.RemoteCommand;
import io.github.bucket4j.distributed.remote.commands.CheckConfigurationVersionAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.CreateInitialStateWithVersionOrReplaceConfigurationAndExecuteCommand;
import org.jspecify.annotations.Nullable;

/**
 * Lets a bucket follow the limit of its route. The bucket keeps its tokens up to the new
 * capacity, and gains only what that capacity exceeds each earlier one by. Two limits
 * that alternate therefore never refill it.
 * <p>
 * The configuration version of Bucket4j holds what this needs: a tag in the first byte,
 * the highest capacity in 32 bits, and a hash of the route's last limit in 24 bits. The
 * tag is below each version of an application, which therefore wins. So does
 * {@code replaceConfiguration}, until the route's limit changes.
 */
final class RouteVersions {

	private static final long TAG = Long.MIN_VALUE;

	private static final int HASH_BITS = 24;

	private static final long HASH_MASK = (1L << HASH_BITS) - 1;

	private static final long MAX_CAPACITY = (1L << Integer.SIZE) - 1;

	private RouteVersions() {
	}

	static long of(Bandwidth limit) {
		return of(limit.getCapacity(), limit.toString().hashCode());
	}

	private static long of(long capacity, long hash) {
		return TAG | (Math.min(capacity, MAX_CAPACITY) << HASH_BITS) | (hash & HASH_MASK);
	}

	private static boolean isOfRoute(@Nullable Long version) {
		return version != null && version <= of(MAX_CAPACITY, HASH_MASK);
	}

	/** Runs any command on the owner of its bucket. */
	static CommandResult<?> execute(RemoteCommand<?> command, MutableBucketEntry entry, long nanos) {
		if (command instanceof CheckConfigurationVersionAndExecuteCommand<?> check
				&& hasOtherLimit(entry, check.getDesiredConfigurationVersion())) {
			return CommandResult.configurationNeedToBeReplaced();
		}
		if (command instanceof CreateInitialStateWithVersionOrReplaceConfigurationAndExecuteCommand<?> change
				&& hasOtherLimit(entry, change.getDesiredConfigurationVersion())) {
			RemoteBucketState state = entry.get();
			long before = highestCapacity(state);
			state.refillAllBandwidth(nanos);
			state.replaceConfiguration(change.getConfiguration(), TokensInheritanceStrategy.AS_IS, nanos);
			long after = Math.max(before, highestCapacity(state));
			state.addTokens(after - before);
			state.setConfigurationVersion(of(after, change.getDesiredConfigurationVersion()));
			entry.set(state);
		}
		return command.execute(entry, nanos);
	}

	private static boolean hasOtherLimit(MutableBucketEntry entry, long desired) {
		if (!entry.exists() || !isOfRoute(desired)) {
			return false;
		}
		Long version = entry.get().getConfigurationVersion();
		return version == null || (isOfRoute(version) && (version & HASH_MASK) != (desired & HASH_MASK));
	}

	private static long highestCapacity(RemoteBucketState state) {
		Long version = state.getConfigurationVersion();
		long earlier = (version != null && isOfRoute(version)) ? (version >> HASH_BITS) & MAX_CAPACITY : 0;
		return Math.max(earlier, Math.min(state.getConfiguration().getBandwidths()[0].getCapacity(), MAX_CAPACITY));
	}

}
