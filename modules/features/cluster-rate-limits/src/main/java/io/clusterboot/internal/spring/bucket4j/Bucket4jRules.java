package io.clusterboot.internal.spring.bucket4j;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.clusterboot.internal.bucket4j.protocol.BucketRules;
import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.MutableBucketEntry;
import io.github.bucket4j.distributed.remote.RemoteBucketState;
import io.github.bucket4j.distributed.remote.Request;
import io.github.bucket4j.distributed.serialization.Scope;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of Bucket4j.
 */
public record Bucket4jRules(LongSupplier clock) implements BucketRules {

	@Override
	public long now() {
		return this.clock.getAsLong();
	}

	@Override
	public byte[] run(byte[] command, @Nullable Copy bucket, Consumer<Copy> write) {
		MutableBucketEntry entry = new MutableBucketEntry((bucket != null) ? stateOf(bucket) : null);
		long now = now();
		long nanos = TimeUnit.MILLISECONDS.toNanos(now);
		byte[] result = execute(command, entry, nanos);
		if (entry.isStateModified()) {
			RemoteBucketState state = entry.get();
			// tokens beyond the capacity would be lost with the bucket
			long refillNanos = (shortfall(state) < 0) ? Long.MAX_VALUE : state.calculateFullRefillingTime(nanos);
			write.accept(
					new Copy(Bucket4jFormat.write(RemoteBucketState.SERIALIZATION_HANDLE, state, Scope.PERSISTED_STATE),
							now + TimeUnit.NANOSECONDS.toMillis(refillNanos)));
		}
		return result;
	}

	@Override
	public byte @Nullable [] runWithoutTokens(byte[] command, Copy model) {
		long nanos = TimeUnit.MILLISECONDS.toNanos(now());
		RemoteBucketState state = stateOf(model);
		state.refillAllBandwidth(nanos);
		state.consume(state.getAvailableTokens());
		MutableBucketEntry entry = new MutableBucketEntry(state);
		byte[] result = execute(command, entry, nanos);
		return (entry.get().getAvailableTokens() == 0) ? result : null;
	}

	private static byte[] execute(byte[] command, MutableBucketEntry entry, long nanos) {
		CommandResult<?> result = RouteVersions
			.execute(Bucket4jFormat.read(Request.SERIALIZATION_HANDLE, command).getCommand(), entry, nanos);
		return Bucket4jFormat.write(CommandResult.SERIALIZATION_HANDLE, result, Scope.RESPONSE);
	}

	@Override
	public boolean hasTokens(Copy copy) {
		RemoteBucketState state = stateOf(copy);
		state.refillAllBandwidth(TimeUnit.MILLISECONDS.toNanos(now()));
		return state.getAvailableTokens() > 0;
	}

	private static RemoteBucketState stateOf(Copy copy) {
		return Bucket4jFormat.read(RemoteBucketState.SERIALIZATION_HANDLE, copy.state());
	}

	/**
	 * The time at which a bucket is full would not do. With {@code refillIntervally}, a
	 * new bucket that lacks one token is full later than an old one that lacks all.
	 */
	@Override
	public boolean isEmptier(Copy copy, Copy other) {
		long now = TimeUnit.MILLISECONDS.toNanos(now());
		return shortfall(copy, now) > shortfall(other, now);
	}

	private static double shortfall(Copy copy, long now) {
		RemoteBucketState state = stateOf(copy);
		state.refillAllBandwidth(now);
		return shortfall(state);
	}

	/** Returns the longest time in which a limit earns the tokens that it lacks. */
	private static double shortfall(RemoteBucketState state) {
		double longest = Double.NEGATIVE_INFINITY;
		Bandwidth[] limits = state.getConfiguration().getBandwidths();
		for (int i = 0; i < limits.length; i++) {
			double missing = (double) limits[i].getCapacity() - state.getState().getCurrentSize(i);
			longest = Math.max(longest, missing * limits[i].getRefillPeriodNanos() / limits[i].getRefillTokens());
		}
		return longest;
	}

}
