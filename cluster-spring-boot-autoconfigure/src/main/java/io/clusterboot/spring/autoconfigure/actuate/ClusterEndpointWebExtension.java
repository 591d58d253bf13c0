package io.clusterboot.spring.autoconfigure.actuate;

import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} for the {@link ClusterEndpoint}.
 * Operations return status 204, or 400, 404 or 409 with a message that states the reason.
 * A move that has to wait returns 200 with a message.
 */
@EndpointWebExtension(endpoint = ClusterEndpoint.class)
@RegisterReflectionForBinding({ HistoryDescriptor.class, ExplanationDescriptor.class, TrafficDescriptor.class,
		TopicDescriptor.Overview.class, JobDescriptor.Overview.class, EntityHostDescriptor.Overview.class,
		EntityHostDescriptor.Answered.class, EntityHostDescriptor.Unanswered.class, Lookup.class,
		ReplicaReportDescriptor.class, ServiceDescriptor.Overview.class })
public class ClusterEndpointWebExtension {

	private final EndpointRouter router;

	/**
	 * Create a new extension.
	 * @param delegate the endpoint
	 */
	public ClusterEndpointWebExtension(ClusterEndpoint delegate) {
		this.router = new EndpointRouter(delegate);
	}

	/**
	 * Describe a member, the history, the jobs, the services, the entities, or the
	 * topics, the messages or the replica report of this node.
	 * @param address the address of a member, {@code history}, {@code jobs},
	 * {@code services}, {@code entities}, {@code topics}, {@code traffic} or
	 * {@code replica-report}
	 * @return the description; null if there is no such member
	 */
	@ReadOperation
	public @Nullable OperationResponseBody detail(@Selector String address) {
		return this.router.read(address);
	}

	/**
	 * Explain why a node is or is not a member, or describe a job, a cache or a lock.
	 * @param address the address of the node, as host:port, {@code jobs}, {@code caches}
	 * or {@code locks}
	 * @param question {@code why}, or the escaped name
	 * @return the description; null for another question or an unknown job
	 */
	@ReadOperation
	public @Nullable OperationResponseBody explain(@Selector String address, @Selector String question) {
		return this.router.read(address, question);
	}

	/**
	 * Say where an entity is and what it does, without activating it.
	 * @param kind {@code entities}
	 * @param type the escaped name of its type
	 * @param id its escaped id
	 * @return the description; null for another kind
	 */
	@ReadOperation
	public @Nullable OperationResponseBody find(@Selector String kind, @Selector String type, @Selector String id) {
		return this.router.read(kind, type, id);
	}

	/**
	 * Drain a member, make it leave, declare it DOWN, or change its standby.
	 * @param address the address of the member, as host:port
	 * @param operation {@code drain}, {@code leave}, {@code down}, {@code activate} or
	 * {@code standby}
	 * @return an empty response, or the problem
	 */
	@WriteOperation
	public WebEndpointResponse<Problem> change(@Selector String address, String operation) {
		return this.router.write(address, operation, null, null);
	}

	/**
	 * Make the group of this node the primary one, move a singleton, or run, pause or
	 * resume a job.
	 * @param operation {@code take-over}, {@code move}, {@code run}, {@code pause} or
	 * {@code resume}
	 * @param singleton the name of the singleton to move, or that of the job
	 * @param to the address of the member that runs the singleton next
	 * @return an empty response, or the problem
	 */
	@WriteOperation
	public WebEndpointResponse<Problem> command(String operation, @Nullable String singleton, @Nullable String to) {
		return this.router.write(null, operation, singleton, to);
	}

	/**
	 * A description of a rejected operation, primarily intended for serialization to
	 * JSON.
	 *
	 * @param message the reason
	 */
	public record Problem(@Nullable String message) implements OperationResponseBody {

	}

}
