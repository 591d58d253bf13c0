package io.clusterboot.spring.autoconfigure.actuate;

import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} for the {@link ClusterEndpoint}. A
 * command returns the status 204 if it succeeds. Otherwise it returns 400, 404 or 409
 * with a message that states the reason. A move that has to wait returns 200 with a
 * message.
 * <p>
 * The page "The endpoint" of the manual explains most fields of the answers, and their
 * values. The remaining fields are explained here. In the answer for {@code services}:
 * <ul>
 * <li>The {@code name} of an application is its {@code spring.application.name}. A member
 * without that property is listed under the name of the cluster, or under
 * {@code lighthouse} if it has that role.</li>
 * <li>{@code version} is the {@code clusterboot.app-version}, by default
 * {@code spring.application.version}, which Spring Boot reads from the manifest of your
 * jar. The field is absent if none of these is set, as in an IDE.</li>
 * </ul>
 * The path of a look-up escapes characters with a tilde. Percent-encoding does not
 * suffice, because web servers reject an encoded slash.
 * <p>
 * In the answer for {@code jobs}, a job or a run has these fields:
 * <ul>
 * <li>{@code problems} says why the job needs attention, and is normally empty.</li>
 * <li>{@code lastSuccess} is the time at which the last successful run was due. The field
 * is absent if none of the last 20 runs has succeeded.</li>
 * <li>{@code manual} is true for a run that an operator has started with the command
 * {@code run}, and false for a scheduled one.</li>
 * <li>{@code durationMillis} is how long the run took. The field is absent if the run was
 * skipped or is still in progress, or if its member crashed during the run.</li>
 * <li>{@code detail} is the exception of a failed run, or the reason why a run was
 * interrupted or skipped.</li>
 * </ul>
 * In the answer for {@code entities}, it is normal that the {@code shards} of a type add
 * up to fewer than 256, because a shard gets an owner only when one of its ids is first
 * called, or returned by your {@code EntityIds} bean. Shards are not among the
 * {@code locks} of the cluster.
 * <p>
 * The answer for {@code replica-report} has these fields:
 * <ul>
 * <li>{@code open} has the findings that you have neither fixed nor accepted, in groups.
 * Each group has the {@code ids} of its findings, the {@code consequence} of running
 * several members, and the {@code remedy}.</li>
 * <li>{@code hints} has the findings that may be harmless, in groups of the same
 * form.</li>
 * <li>{@code accepted} has the ids that you have declared as intended in
 * {@code clusterboot.replica-report.accepted}.</li>
 * <li>{@code unmatched} has the entries of that property that match no finding. Check
 * them for a misspelling.</li>
 * <li>{@code unseen} is a text that says what the report cannot detect, so that you can
 * check that yourself.</li>
 * </ul>
 * In the answer for {@code traffic}, each entry of {@code peers} has the {@code address}
 * of a member, and the totals {@code sent}, {@code sentBytes}, {@code received} and
 * {@code receivedBytes}.
 * <p>
 * After a network split, the {@code history} has the entries of both sides, and
 * {@code recordedBy} tells you which member, and so which side, has recorded an entry.
 */
@EndpointWebExtension(endpoint = ClusterEndpoint.class)
@ImportRuntimeHints(EndpointRouter.AnswerRuntimeHints.class)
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
	 * topics, the traffic or the replica report of this member.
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
	 * Make this member's group the primary group, move a singleton, or run, pause or
	 * resume a job.
	 * @param operation {@code take-over}, {@code move}, {@code run}, {@code pause} or
	 * {@code resume}
	 * @param singleton the name of the singleton to move, or the name of the job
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
	public record Problem(@Harmless @Nullable String message) implements OperationResponseBody {

	}

}
