package io.clusterboot.spring.autoconfigure.actuate;

import java.util.Optional;

import io.clusterboot.internal.spring.endpoint.FeatureQuery;
import io.clusterboot.internal.spring.endpoint.Lookup;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A request that reads from the {@link ClusterEndpoint}. To offer another one over HTTP
 * and the cluster port, add a record and its path, or in the module of a feature a
 * {@link FeatureQuery}. Tools rely on the paths, so they must not change.
 */
sealed interface Query {

	/** Returns the answer; null if its subject does not exist. */
	@Nullable OperationResponseBody answer(ClusterEndpoint endpoint);

	/**
	 * Parses the segments of a path below that of the endpoint.
	 * @return the query; empty if there is none at this path
	 */
	static Optional<Query> parse(String... path) {
		return switch (path.length) {
			case 0 -> Optional.of(new State());
			case 1 -> Optional.of(switch (path[0]) {
				case "history" -> new History();
				case "traffic" -> new Traffic();
				case "topics" -> new Topics();
				case "jobs" -> new Jobs();
				case "services" -> new Services();
				case "replica-report" -> new LocalItems();
				default -> new MemberAt(path[0]);
			});
			case 2 -> switch (path[0]) {
				case "jobs" -> Optional.of(new Job(PathSegment.toName(path[1])));
				case "locks" -> Optional.of(new Lock(PathSegment.toName(path[1])));
				default -> path[1].equals("why") ? Optional.of(new Why(path[0])) : Optional.empty();
			};
			default -> Optional.empty();
		};
	}

	/** The cluster as seen by this node. */
	record State() implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.cluster();
		}

	}

	/** The last decisions and changes. */
	record History() implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.history();
		}

	}

	/** The messages between this node and each member. */
	record Traffic() implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.traffic();
		}

	}

	/** The members of each application and of each handler. */
	record Services() implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.describeServices();
		}

	}

	/** The topics of this node. */
	record Topics() implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.describeTopics();
		}

	}

	/** The holder of a lock, and the attempts that wait for it. */
	record Lock(String name) implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return Lookup.ofLock(this.name, endpoint.lock(this.name));
		}

	}

	/** All jobs, each with its last run. */
	record Jobs() implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.describeJobs();
		}

	}

	/** One job with all its known runs. */
	record Job(String name) implements Query {

		@Override
		public @Nullable OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.describeJob(this.name);
		}

	}

	/** What is local to this replica. */
	record LocalItems() implements Query {

		@Override
		public @Nullable OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.replicaReport();
		}

	}

	/** The member at an address. */
	record MemberAt(String address) implements Query {

		@Override
		public @Nullable OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.member(this.address);
		}

	}

	/** Why the node at an address is or is not a member. */
	record Why(String address) implements Query {

		@Override
		public OperationResponseBody answer(ClusterEndpoint endpoint) {
			return endpoint.why(this.address);
		}

	}

}
