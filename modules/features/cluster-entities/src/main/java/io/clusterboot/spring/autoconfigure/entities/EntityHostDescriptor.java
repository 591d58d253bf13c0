package io.clusterboot.spring.autoconfigure.entities;

import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.spring.endpoint.Harmless;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of one type of entities at one member, for serialization to JSON. Tools
 * rely on the names, so they must not change.
 */
sealed interface EntityHostDescriptor {

	String type();

	/**
	 * The {@link EntityStatistics} with which the member has answered. The last four are
	 * null for a type that is not always on, and the runs also without a schedule.
	 */
	record Answered(@Harmless String type, @Harmless String member, int shards, int instances, int queued,
			long activations, long passivations, long discards, long rejections, long shardsMoved, long shardsLost,
			@Nullable Integer listed, @Nullable Integer failing, @Nullable List<FailingId> failingIds,
			@Nullable Runs runs) implements EntityHostDescriptor {

		public Answered(String type, String member, int shards, int instances, int queued, long activations,
				long passivations, long discards, long rejections, long shardsMoved, long shardsLost) {
			this(type, member, shards, instances, queued, activations, passivations, discards, rejections, shardsMoved,
					shardsLost, null, null, null);
		}

		public Answered(String type, String member, int shards, int instances, int queued, long activations,
				long passivations, long discards, long rejections, long shardsMoved, long shardsLost,
				@Nullable Integer listed, @Nullable Integer failing, @Nullable List<FailingId> failingIds) {
			this(type, member, shards, instances, queued, activations, passivations, discards, rejections, shardsMoved,
					shardsLost, listed, failing, failingIds, null);
		}

		static EntityHostDescriptor of(String member, EntityStatistics type, UnaryOperator<String> mask) {
			EntityStatistics.Listed listed = type.listed();
			return new Answered(type.type(), member, type.shards(), type.entities(), type.queued(), type.activations(),
					type.passivations(), type.discards(), type.rejections(), type.shardsMoved(), type.shardsLost(),
					(listed != null) ? listed.ids() : null, (listed != null) ? listed.failing() : null,
					(listed != null) ? FailingId.of(listed, mask) : null,
					(type.runs() != null) ? Runs.of(type.runs(), mask) : null);
		}

	}

	/** A listed id that keeps failing, with the exception of its last failure. */
	record FailingId(String id, int failures, String cause) {

		static List<FailingId> of(EntityStatistics.Listed listed, UnaryOperator<String> mask) {
			return listed.examples()
				.stream()
				.map((one) -> new FailingId(one.id(), one.failures(), mask.apply(one.cause())))
				.toList();
		}

	}

	/** What has gone wrong with the scheduled runs since the member has started. */
	record Runs(long failed, long skipped, long lost, @Nullable FailedRun lastFailure) {

		static Runs of(EntityStatistics.Runs runs, UnaryOperator<String> mask) {
			EntityStatistics.FailedRun last = runs.lastFailure();
			return new Runs(runs.failed(), runs.skipped().count(), runs.lost().count(), (last != null)
					? new FailedRun(last.id(), last.method(), last.due(), mask.apply(last.cause())) : null);
		}

	}

	/** A scheduled run that has thrown an exception, or has rolled back. */
	record FailedRun(String id, @Harmless String method, Instant due, String cause) {
	}

	/** The figures of the member are unknown, for the reason in {@code noAnswer}. */
	record Unanswered(@Harmless String type, @Harmless String member,
			@Harmless String noAnswer) implements EntityHostDescriptor {
	}

	/** All hosts, sorted by type, and then in the order of the members. */
	record Overview(List<EntityHostDescriptor> hosts) implements OperationResponseBody {
	}

}
