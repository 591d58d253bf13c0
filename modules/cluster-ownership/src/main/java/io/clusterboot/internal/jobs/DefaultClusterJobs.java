package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.Cluster;
import io.clusterboot.NodeId;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.jobs.JobCommandException.Reason;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.v1.JobCommandRequest;
import io.clusterboot.internal.jobs.v1.JobCommandResponse;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.suspension.Suspensions;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.Ownership;

/**
 * The jobs as operators see them. It reads the board that all members share, takes
 * commands to the owner of their job, and receives them there.
 */
public final class DefaultClusterJobs implements ClusterJobs, AutoCloseable {

	private static final String HANDLER = "clusterboot.jobs.command";

	/**
	 * Longer than an owner without a timeout factor waits for the confirmation of a
	 * checkpoint. It does not grow, as the endpoint must answer before its clients give
	 * up.
	 */
	private static final Duration TIMEOUT = Duration.ofMillis(4500);

	private final Cluster cluster;

	private final Messenger messenger;

	private final SharedJobBoard board;

	private final Suspensions suspensions;

	private final KeptPauses pauses;

	private final JobCommandHandler handler;

	private final JobReports reports;

	private final Runnable registration;

	/**
	 * Creates the board of a node, before the node joins its cluster.
	 * @param application the name that the replicas of this application share
	 */
	public DefaultClusterJobs(Cluster cluster, Timing timing, Messenger messenger, Ownership ownership,
			Suspensions suspensions, JobCommandHandler handler, String application) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.board = new SharedJobBoard(cluster, timing, messenger);
		this.suspensions = suspensions;
		this.pauses = new KeptPauses(suspensions, this.board, NodeServices.of(cluster).notices());
		this.reports = new JobReports(cluster, this.board, this.pauses, ownership, application);
		this.handler = handler;
		this.registration = messenger.handle(HandlerRegistration.of(HANDLER, this::onRequest, JobCommandRequest.class));
	}

	/** Returns the side of the board on which the jobs of this member write. */
	public JobReports reports() {
		return this.reports;
	}

	/** Completes when the other members know of the last runs, or after a short time. */
	public CompletableFuture<Void> flush() {
		return this.board.flush();
	}

	@Override
	public List<JobStatus> jobs() {
		// one at a time, so that jobs do not wait for a long list
		return this.board.read(JobBoard::names).stream().map(this::job).flatMap(Optional::stream).toList();
	}

	@Override
	public Optional<JobStatus> job(String name) {
		return this.board.read((board) -> Optional.ofNullable(board.status(name, Instant.now())));
	}

	@Override
	public void onJobsChanged(Runnable action) {
		AtomicReference<List<String>> known = new AtomicReference<>(this.board.read(JobBoard::names));
		this.board.onChange(() -> {
			List<String> names = this.board.read(JobBoard::names);
			if (!names.equals(known.getAndSet(names))) {
				action.run();
			}
		});
	}

	@Override
	public CompletableFuture<Void> execute(JobCommand command, String name) {
		try {
			JobStatus job = find(name);
			NodeId owner = owner(job);
			if (command == JobCommand.PAUSE && !this.suspensions.hasStore()
					&& this.cluster.state().members().size() == 1) {
				throw new JobCommandException(Reason.REFUSED, "'" + name + "' was not paused, because it would run "
						+ "again after a restart: this is the only member, and the cluster has no witness that stores "
						+ "a pause. Start a second member, set clusterboot.quorum.mode=witness with a database, "
						+ "or disable the schedule, as with cron = \"-\"");
			}
			JobCommandRequest request = JobCommandRequest.newBuilder()
				.setCommand(command.name())
				.setSingleton(job.singleton())
				.setName(name)
				.build();
			return this.messenger
				.<JobCommandResponse>ask(owner, HANDLER, request, Map.of(), JobCommandResponse.class, TIMEOUT)
				.handle((response, failure) -> {
					if (failure != null) {
						throw new JobCommandException(Reason.UNCONFIRMED,
								"The owner " + owner.address()
										+ " has not confirmed the command, which may still take effect: "
										+ failure.getMessage());
					}
					if (response != null && !response.getReason().isEmpty()) {
						throw new JobCommandException(Reason.valueOf(response.getReason()), response.getMessage());
					}
					return null;
				});
		}
		catch (JobCommandException | NotPrimaryException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	@Override
	public String pauseDuration(String name) {
		return this.suspensions.hasStore() ? "The pause is stored, and lasts until you resume the job"
				: ClusterJobs.super.pauseDuration(name);
	}

	private JobStatus find(String name) {
		List<JobStatus> jobs = this.board.read((board) -> board.find(name, Instant.now()));
		if (jobs.isEmpty()) {
			throw new JobCommandException(Reason.UNKNOWN_JOB, "There is no job '" + name + "'");
		}
		return jobs.stream().filter((job) -> job.owner() != null).findFirst().orElse(jobs.get(0));
	}

	private NodeId owner(JobStatus job) {
		if (this.cluster.state().leader() == null) {
			throw new NotPrimaryException("There is no leader at the moment");
		}
		return this.board.read((board) -> Optional.ofNullable(board.owner(job.name())))
			.orElseThrow(() -> new JobCommandException(Reason.REFUSED, withoutOwner(job)));
	}

	private static String withoutOwner(JobStatus job) {
		if (job.state() == State.NO_OWNER) {
			return "'" + job.name() + "' has no owner at the moment. Try again";
		}
		return "No member can run '" + job.name() + "'"
				+ (job.role().isEmpty() ? "" : ", which needs the role '" + job.role() + "'");
	}

	private JobCommandResponse onRequest(IncomingMessage message) {
		JobCommandRequest request = (JobCommandRequest) message.payload();
		try {
			JobCommand command = JobCommand.valueOf(request.getCommand());
			this.handler.execute(command, request.getSingleton(), request.getName());
			String result = "Job '" + request.getName() + "' " + switch (command) {
				case RUN -> "was started";
				case PAUSE -> "was paused";
				case RESUME -> "was resumed";
			} + " by a command at " + message.sender().address();
			NodeServices.recordCommand(this.cluster, result);
			this.pauses.update(request.getSingleton());
			CompletableFuture<Boolean> saved = this.suspensions.saved();
			// so that the member that was asked shows the result
			this.board.flush().join();
			boolean unsaved = command != JobCommand.RUN && !saved.join();
			Loggers.OWNERSHIP.info("{}{}", result,
					(command == JobCommand.PAUSE && !unsaved) ? ". " + pauseDuration(request.getName()) : "");
			if (unsaved) {
				throw new JobCommandException(Reason.UNCONFIRMED,
						"The command has taken effect, but the witness has "
								+ "not stored it yet, so a stop of all members would undo it. The owner keeps trying. "
								+ "Restore the witness, and repeat the command to be sure");
			}
			return JobCommandResponse.getDefaultInstance();
		}
		catch (JobCommandException ex) {
			return JobCommandResponse.newBuilder()
				.setReason(ex.getReason().name())
				.setMessage(String.valueOf(ex.getMessage()))
				.build();
		}
	}

	@Override
	public void close() {
		this.registration.run();
		this.board.close();
	}

}
