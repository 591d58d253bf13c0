package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidAddressException;
import io.clusterboot.Member;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.NotMemberException;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.assembly.MessagingServices;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobCommandException;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.ownership.LockStatus;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.sharing.Finding;
import io.clusterboot.internal.sharing.ProblemSharing;
import io.clusterboot.internal.spring.endpoint.Survey;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.MemberDescriptor;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.ProblemDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * {@link Endpoint @Endpoint} to expose the state of the cluster as seen by this member.
 * With {@code management.endpoint.cluster.access=unrestricted}, the endpoint also has
 * operations that drain a member, make it leave, declare it DOWN or change its standby,
 * make this member's group the primary group, move a singleton, or run, pause and resume
 * a job.
 * <p>
 * Over HTTP, JMX and the cluster port, the endpoint shows the application's values, such
 * as exceptions and metadata, only as {@link ClusterEndpointProperties} allows. To mask
 * metadata or exceptions for authorized readers too, declare a {@link SanitizingFunction}
 * bean. For example, {@code sanitizeValue().ifKeyEquals("clusterboot.job.failure")} hides
 * the exception messages of jobs and entities.
 * <p>
 * To find a name that two applications use for different code, members compare the full
 * names of classes and methods, not what the code does. So set {@code shared} of
 * {@code @OnOneMember} before you rename or extend a job that two applications share.
 * <ul>
 * <li>For a job or a bean with {@code @OnOneMember}, members compare the scheduled
 * methods, or the bean's class. To share the name, use the same class in both
 * applications, as from a shared jar.</li>
 * <li>For a task of {@code ClusterTasks}, members compare the class of the task's
 * {@code Runnable}, or the class that contains its lambda. If you override
 * {@code toString()}, members compare the first word of that text instead. To share the
 * name, create the {@code Runnable} in a shared class.</li>
 * <li>For an entity type, members compare the class with {@code @ClusterEntity}. To share
 * the name, use the same class in both applications, or let only one application have the
 * class.</li>
 * <li>For a {@code @ClusterWide} event, members compare the event's class, unless that
 * class has {@code @MessageName}. To share the name, use the same class in both
 * applications, or put {@code @MessageName} with the current name on each copy of the
 * class.</li>
 * </ul>
 * <p>
 * The answers have these limits:
 * <ul>
 * <li>The problems of other members are up to 5 s old, or 15 s in a cluster of fifty
 * members. A problem disappears 10 s after its member has last reported it. The endpoint
 * lists up to 10 problems for each other member, and cuts each message at 1,000
 * characters. If many members have the same type of problem, the endpoint lists that
 * problem for only five of them.</li>
 * <li>Up to 10 name conflicts are listed. Further conflicts appear only in the log.
 * Members compare only the first 100 tasks that each process schedules.</li>
 * <li>Requests for caches and entities wait up to 2 s for the other members. You can send
 * such a request to a member that lacks the cache or the entity type. For a failing
 * entity, the answer shows the first 200 characters of the last exception.</li>
 * <li>The answer for {@code services} omits a member's handlers until the list of these
 * handlers has arrived.</li>
 * <li>The history keeps up to 100 {@code rejected} entries, and records the repeated
 * rejection of a node only once in 10 min. The meter {@code clusterboot.joins.rejected}
 * counts all attempts.</li>
 * <li>A member with {@code clusterboot.messaging.enabled=false} cannot answer requests
 * for caches, entities or the handlers of other members.</li>
 * </ul>
 */
@Endpoint(id = "cluster", defaultAccess = Access.READ_ONLY)
public class ClusterEndpoint {

	/** The key with which sanitizing functions receive an exception. */
	private static final String FAILURE_KEY = "clusterboot.job.failure";

	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

	/** Longer than a command for a job takes to fail with its own reason. */
	private static final Duration JOB_COMMAND_TIMEOUT = Duration.ofSeconds(6);

	private static final Duration DRAIN_REQUEST_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration OWNERS_TIMEOUT = Duration.ofSeconds(1);

	private final Cluster cluster;

	private final @Nullable Ownership ownership;

	private final @Nullable Messenger messenger;

	private final Sanitizer sanitizer;

	private @Nullable ClusterJobs jobs;

	private @Nullable DefaultClusterTopics topics;

	private @Nullable ProblemSharing sharing;

	private @Nullable ReplicaReporter reporter;

	/**
	 * Create a new endpoint.
	 * @param cluster the cluster
	 * @param ownership the singletons and locks of the cluster; null if this member has
	 * none
	 * @param messenger this member's messaging; null if it has none
	 * @param sanitizingFunctions functions that mask values in the metadata of members,
	 * and the exceptions of jobs and entities.
	 */
	public ClusterEndpoint(Cluster cluster, @Nullable Ownership ownership, @Nullable Messenger messenger,
			Iterable<SanitizingFunction> sanitizingFunctions) {
		this.cluster = cluster;
		this.ownership = ownership;
		this.messenger = messenger;
		this.sanitizer = new Sanitizer(sanitizingFunctions);
	}

	/**
	 * Not in the constructor, so that an endpoint of the application has the jobs too.
	 */
	@Autowired(required = false)
	void setClusterJobs(ClusterJobs jobs) {
		this.jobs = jobs;
	}

	@Autowired(required = false)
	void setClusterTopics(DefaultClusterTopics topics) {
		this.topics = topics;
	}

	@Autowired(required = false)
	void setMessagingServices(MessagingServices services) {
		this.sharing = services.problems();
	}

	@Autowired(required = false)
	void setReplicaReporter(ReplicaReporter reporter) {
		this.reporter = reporter;
	}

	/**
	 * Describe the cluster.
	 * @return the cluster as seen by this member
	 */
	@ReadOperation
	public ClusterDescriptor cluster() {
		return ClusterDescriptor.of(this.cluster.state(), owners(), ClusterRuntime.uncallableFrom(this.cluster),
				problems(), ClusterRuntime.of(this.cluster).map(ClusterRuntime::keyDelay).orElse(null),
				NodeServices.of(this.cluster).problems().nameConflicts(), this::sanitize);
	}

	private List<ProblemDescriptor> problems() {
		ClusterState state = this.cluster.state();
		Map<NodeId, List<Finding>> reports = new LinkedHashMap<>();
		reports.put(state.self(), ProblemSharing.describe(NodeServices.of(this.cluster).problems()));
		ProblemSharing sharing = this.sharing;
		if (sharing != null) {
			state.members().forEach((member) -> reports.computeIfAbsent(member.id(), sharing::reportedBy));
		}
		List<ProblemDescriptor> all = new ArrayList<>();
		reports.forEach((member, problems) -> problems.forEach((problem) -> all
			.add(new ProblemDescriptor(problem.state(), member.address().toString(), messageOf(problem)))));
		return all;
	}

	/** The problem of a query quotes an exception of the application. */
	private String messageOf(Finding problem) {
		return problem.state().startsWith("unread-") ? maskFailure(problem.detail()) : problem.detail();
	}

	@Nullable List<OwnedKey> owners() {
		if (this.ownership instanceof DefaultOwnership keys) {
			return fromLeader(keys.owners(ClusterDescriptor.MAX_LOCKS));
		}
		return (this.ownership != null) ? fromLeader(this.ownership.owners()) : null;
	}

	@Nullable LockStatus lock(String name) {
		return (this.ownership instanceof DefaultOwnership keys) ? fromLeader(keys.lock(name)) : null;
	}

	private static <T> @Nullable T fromLeader(CompletableFuture<T> answer) {
		try {
			return answer.get(OWNERS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
		catch (ExecutionException | TimeoutException ex) {
			// There is no leader, or it does not answer. The rest of the state explains
			// why.
			return null;
		}
	}

	/**
	 * Describe a member.
	 * @param address the address of the member, as host:port
	 * @return the member; null if there is none at the address
	 */
	@ReadOperation
	public @Nullable MemberDescriptor member(@Selector String address) {
		NodeAddress nodeAddress = parse(address);
		if (nodeAddress == null) {
			return null;
		}
		return this.cluster.state()
			.member(nodeAddress)
			.map((member) -> MemberDescriptor.of(member, this::sanitize))
			.orElse(null);
	}

	/**
	 * Drain a member, make it leave, declare it DOWN, or change its standby. Returns when
	 * this member has accepted the command.
	 * @param address the address of the member, as host:port
	 * @param operation {@code drain}, {@code leave}, {@code down}, {@code activate} or
	 * {@code standby}
	 * @return the member after the command; null if it has already been removed
	 * @throws NoSuchMemberException if there is no member at the address
	 * @throws NotPrimaryException if the operation is {@code down} and this member is not
	 * in the primary group
	 */
	@WriteOperation
	public @Nullable MemberDescriptor change(@Selector String address, String operation) {
		NodeAddress nodeAddress = require(address);
		Runnable action = switch (Command.ForMember.parse(operation)) {
			case DRAIN -> () -> drain(nodeAddress);
			case ACTIVATE -> () -> setStandby(nodeAddress, false);
			case STANDBY -> () -> setStandby(nodeAddress, true);
			case LEAVE -> () -> await(this.cluster.leave(nodeAddress));
			case DOWN -> () -> await(this.cluster.down(nodeAddress));
		};
		action.run();
		return member(address);
	}

	/**
	 * Change the cluster:
	 * <ul>
	 * <li>{@code take-over} lets this member's group {@linkplain Cluster#takeOver() act
	 * without the missing nodes}. If those nodes are still running, jobs and locks have
	 * two owners.</li>
	 * <li>{@code move} moves a singleton to another member.</li>
	 * <li>{@code run} starts a job now, {@code pause} skips its scheduled runs, and
	 * {@code resume} ends the pause.</li>
	 * </ul>
	 * Returns when the command was accepted.
	 * @param operation the operation
	 * @param singleton the name of the singleton to move, or the name of the job. The
	 * name of a singleton stands for all its jobs
	 * @param to the address of the member that runs the singleton next, as host:port; by
	 * default any other member
	 * @return the cluster after the command
	 * @throws NotMemberException if this node is not a member of a cluster
	 * @throws NotPrimaryException if the operation is not {@code take-over} and there is
	 * no leader
	 */
	@WriteOperation
	public ClusterDescriptor command(String operation, @Nullable String singleton, @Nullable String to) {
		Runnable action = switch (Command.ForCluster.parse(operation)) {
			case TAKE_OVER -> () -> await(this.cluster.takeOver());
			case MOVE -> () -> move(singleton, to);
			case RUN -> () -> execute(JobCommand.RUN, singleton);
			case PAUSE -> () -> execute(JobCommand.PAUSE, singleton);
			case RESUME -> () -> execute(JobCommand.RESUME, singleton);
		};
		action.run();
		return cluster();
	}

	HistoryDescriptor history() {
		return HistoryDescriptor.of(this.cluster.history());
	}

	ExplanationDescriptor why(String address) {
		return ExplanationDescriptor.of(require(address), this.cluster.state(), this.cluster.history(),
				ClusterRuntime.uncallableFrom(this.cluster));
	}

	TrafficDescriptor traffic() {
		return TrafficDescriptor.of((this.messenger != null) ? this.messenger.traffic() : List.of());
	}

	ServiceDescriptor.Overview describeServices() {
		return ServiceDescriptor.Overview.of(this.cluster.state(), NodeServices.of(this.cluster).offers()::of,
				this::sanitize);
	}

	TopicDescriptor.Overview describeTopics() {
		return new TopicDescriptor.Overview((this.topics != null)
				? this.topics.statistics().stream().map(TopicDescriptor::of).toList() : List.of());
	}

	@Nullable ReplicaReportDescriptor replicaReport() {
		return (this.reporter != null) ? ReplicaReportDescriptor.of(this.reporter.report()) : null;
	}

	Survey survey() {
		return new Survey(this.cluster.state(), this.messenger, this::maskFailure);
	}

	JobDescriptor.Overview describeJobs() {
		return new JobDescriptor.Overview(describe((this.jobs != null) ? this.jobs.jobs() : List.of(), false));
	}

	@Nullable JobDescriptor describeJob(String name) {
		return (this.jobs != null) ? this.jobs.job(name).map((job) -> describe(List.of(job), true).get(0)).orElse(null)
				: null;
	}

	private List<JobDescriptor> describe(List<JobStatus> jobs, boolean withRuns) {
		Map<String, NodeAddress> owners = new HashMap<>();
		List<OwnedKey> keys = jobs.stream().anyMatch(ClusterEndpoint::mayHaveSilentOwner) ? owners() : null;
		if (keys != null) {
			keys.stream().filter((key) -> !key.lock()).forEach((key) -> owners.put(key.key(), key.owner()));
		}
		return jobs.stream()
			.map((job) -> JobDescriptor.of(job, mayHaveSilentOwner(job) ? owners.get(job.singleton()) : null, withRuns,
					(withRuns && this.jobs != null) ? this.jobs.pauseDuration(job.name()) : null, this::maskFailure))
			.toList();
	}

	/** A member that has just taken over has not reported that yet. */
	private static boolean mayHaveSilentOwner(JobStatus job) {
		return job.state() == JobStatus.State.NO_OWNER;
	}

	private void execute(JobCommand command, @Nullable String job) {
		if (job == null || job.isEmpty()) {
			throw new InvalidEndpointRequestException("The name of the job is missing",
					"'singleton' must be the name of a job, or that of a singleton for all its jobs");
		}
		if (this.jobs == null) {
			throw new JobCommandException(JobCommandException.Reason.REFUSED,
					"This member has no messaging, so it knows no jobs. Send the command to another one");
		}
		await(this.jobs.execute(command, job), JOB_COMMAND_TIMEOUT);
	}

	private static NodeAddress require(String address) {
		NodeAddress parsed = parse(address);
		if (parsed == null) {
			throw new InvalidEndpointRequestException("Invalid address '" + address + "'",
					"The address must have the form host:port");
		}
		return parsed;
	}

	private void drain(NodeAddress address) {
		Member member = this.cluster.state().member(address).orElseThrow(() -> new NoSuchMemberException(address));
		if (this.messenger == null) {
			throw new InvalidEndpointRequestException("Cannot drain " + address,
					"This member has no messaging. Use 'leave'");
		}
		await(this.messenger.ask(member.id(), DefaultOwnership.DRAIN_HANDLER, "", Map.of(), String.class,
				DRAIN_REQUEST_TIMEOUT));
	}

	private void setStandby(NodeAddress address, boolean standby) {
		Member member = this.cluster.state().member(address).orElseThrow(() -> new NoSuchMemberException(address));
		if (this.messenger == null) {
			throw new InvalidEndpointRequestException("Cannot change the standby of " + address,
					"This member has no messaging");
		}
		await(this.messenger.ask(member.id(), DefaultOwnership.STANDBY_HANDLER, String.valueOf(standby), Map.of(),
				String.class, DRAIN_REQUEST_TIMEOUT));
	}

	private void move(@Nullable String singleton, @Nullable String to) {
		NodeAddress target = (to != null) ? parse(to) : null;
		if (singleton == null || this.ownership == null || (to != null && target == null)) {
			throw new InvalidEndpointRequestException("Cannot move the singleton '" + singleton + "'",
					"'singleton' must be its name, and 'to' the address of a member in the form host:port");
		}
		CompletableFuture<Void> move = this.ownership.move(singleton, target).whenComplete((done, failure) -> {
			if (failure == null || mayTakeEffect(failure)) {
				NodeServices.recordCommand(this.cluster,
						"'" + singleton + "' was asked to move" + ((target != null) ? " to " + target : "")
								+ " by a command at " + this.cluster.self().address());
			}
		});
		try {
			await(move);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidEndpointRequestException("Cannot move the singleton", String.valueOf(ex.getMessage()));
		}
	}

	/** Returns whether a command has failed only for lack of an answer. */
	static boolean mayTakeEffect(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return cause instanceof TimeoutException
				|| (cause instanceof UndeliveredException undelivered && undelivered.mayBeHandled());
	}

	private static void await(CompletableFuture<?> command) {
		await(command, COMMAND_TIMEOUT);
	}

	/**
	 * Throws the exception with which the node rejected the command, or
	 * {@link CompletionException} if it did not respond.
	 */
	private static void await(CompletableFuture<?> command, Duration timeout) {
		try {
			command.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CompletionException("Interrupted while waiting for the command", ex);
		}
		catch (TimeoutException ex) {
			throw new CompletionException("The member did not accept the command within " + timeout.toSeconds() + " s",
					ex);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof RuntimeException rejection) {
				throw rejection;
			}
			throw new CompletionException("The command failed", ex.getCause());
		}
	}

	private static @Nullable NodeAddress parse(String address) {
		try {
			return NodeAddress.parse(address);
		}
		catch (InvalidAddressException ex) {
			return null;
		}
	}

	private String maskFailure(String failure) {
		return sanitize(FAILURE_KEY, failure);
	}

	private String sanitize(String key, String value) {
		return String.valueOf(this.sanitizer.sanitize(new SanitizableData(null, key, value), true));
	}

}
