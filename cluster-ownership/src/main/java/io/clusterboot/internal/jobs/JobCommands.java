package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Capability;
import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.jobs.JobCommandException.Reason;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.v1.JobCommandRequest;
import io.clusterboot.internal.ownership.v1.JobCommandResponse;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;

/** Takes the commands of operators to the owner of their job, and receives them there. */
final class JobCommands implements AutoCloseable {

	private static final String HANDLER = "clusterboot.jobs.command";

	/** Longer than the owner waits for the confirmation of a checkpoint. */
	private static final Duration TIMEOUT = Duration.ofMillis(4500);

	private final Cluster cluster;

	private final Messenger messenger;

	private final SharedJobBoard board;

	private final JobCommandHandler handler;

	private final Runnable registration;

	JobCommands(Cluster cluster, Messenger messenger, SharedJobBoard board, JobCommandHandler handler) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.board = board;
		this.handler = handler;
		this.registration = messenger.handle(HandlerRegistration.of(HANDLER, this::onRequest, JobCommandRequest.class));
	}

	CompletableFuture<Void> send(JobCommand command, String name) {
		try {
			JobStatus job = find(name);
			NodeId owner = owner(command, job);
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

	private JobStatus find(String name) {
		List<JobStatus> jobs = this.board.read((board) -> board.find(name, Instant.now()));
		if (jobs.isEmpty()) {
			throw new JobCommandException(Reason.UNKNOWN_JOB, "There is no job '" + name + "'");
		}
		return jobs.stream().filter((job) -> job.owner() != null).findFirst().orElse(jobs.get(0));
	}

	private NodeId owner(JobCommand command, JobStatus job) {
		ClusterState state = this.cluster.state();
		refusePauseDuringUpdate(command, state);
		if (state.leader() == null) {
			throw new NotPrimaryException("There is no leader at the moment");
		}
		return this.board.read((board) -> Optional.ofNullable(board.owner(job.name())))
			.orElseThrow(() -> new JobCommandException(Reason.REFUSED, withoutOwner(job, state)));
	}

	private static void refusePauseDuringUpdate(JobCommand command, ClusterState state) {
		if (command == JobCommand.PAUSE) {
			state.members()
				.stream()
				.filter((member) -> !member.supports(Capability.JOBS))
				.findFirst()
				.ifPresent((member) -> {
					throw new JobCommandException(Reason.REFUSED, member.address()
							+ " runs an earlier release of Cluster Boot, which would ignore the pause. Update all members first");
				});
		}
	}

	private static String withoutOwner(JobStatus job, ClusterState state) {
		if (job.state() == State.NO_OWNER) {
			return "'" + job.name() + "' has no owner at the moment" + (state.allSupport(Capability.JOBS)
					? ". Try again" : ", or its owner runs an earlier release of Cluster Boot");
		}
		return "No member can run '" + job.name() + "'"
				+ (job.role().isEmpty() ? "" : ", which needs the role '" + job.role() + "'");
	}

	private JobCommandResponse onRequest(IncomingMessage message) {
		JobCommandRequest request = (JobCommandRequest) message.payload();
		try {
			JobCommand command = JobCommand.valueOf(request.getCommand());
			refusePauseDuringUpdate(command, this.cluster.state());
			this.handler.execute(command, request.getSingleton(), request.getName());
			Loggers.OWNERSHIP.info("Job '{}' {} by a command at {}", request.getName(), switch (command) {
				case RUN -> "was started";
				case PAUSE -> "was paused";
				case RESUME -> "was resumed";
			}, message.sender().address());
			// so that the member that was asked shows the result
			this.board.flush().join();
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
	}

}
