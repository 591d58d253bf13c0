package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;

import io.clusterboot.internal.entities.protocol.EntityStatistics;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of one type of entities at one member, for serialization to JSON. Tools
 * rely on the names, so they must not change.
 */
sealed interface EntityHostDescriptor {

	String type();

	/** The {@link EntityStatistics} with which the member has answered. */
	record Answered(String type, String member, int shards, int instances, int queued, long activations,
			long passivations, long discards, long rejections, long shardsMoved,
			long shardsLost) implements EntityHostDescriptor {

		static EntityHostDescriptor of(String member, EntityStatistics type) {
			return new Answered(type.type(), member, type.shards(), type.entities(), type.queued(), type.activations(),
					type.passivations(), type.discards(), type.rejections(), type.shardsMoved(), type.shardsLost());
		}

	}

	/** The figures of the member are unknown, for the reason in {@code noAnswer}. */
	record Unanswered(String type, String member, String noAnswer) implements EntityHostDescriptor {
	}

	/** All hosts, sorted by type, and then in the order of the members. */
	record Overview(List<EntityHostDescriptor> hosts) implements OperationResponseBody {
	}

}
