package io.clusterboot.internal.entities;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.google.protobuf.UnsafeByteOperations;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.entities.protocol.Call;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.entities.v1.EntityArgument;
import io.clusterboot.internal.entities.v1.EntityName;
import io.clusterboot.internal.entities.v1.EntityReport;
import io.clusterboot.internal.entities.v1.EntityRequest;
import io.clusterboot.internal.entities.v1.EntityResponse;
import io.clusterboot.internal.entities.v1.EntityTypeReport;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/** Converts between calls, replies and statistics and their messages on the wire. */
final class EntityWire {

	private EntityWire() {
	}

	static EntityRequest toWire(EntityCall call, Ticket ticket, long startWithinMs) {
		EntityRequest.Builder request = EntityRequest.newBuilder()
			.setType(call.entity().type())
			.setId(call.entity().id())
			.setMethod(call.method())
			.setTicket(ticket.number())
			.setPreviousTicket(ticket.previous())
			.setStartWithinMs((int) startWithinMs)
			.setDepth(call.chain().depth());
		call.context().forEach(request::putContext);
		for (byte[] argument : call.arguments().values()) {
			request.addArguments((argument != null)
					? EntityArgument.newBuilder().setValue(UnsafeByteOperations.unsafeWrap(argument)).build()
					: EntityArgument.getDefaultInstance());
		}
		for (EntityKey caller : call.chain().entities()) {
			request.addChain(EntityName.newBuilder().setType(caller.type()).setId(caller.id()));
		}
		return request.build();
	}

	/**
	 * Reads a call.
	 * @throws IllegalArgumentException if it is not valid
	 */
	static EntityCall fromWire(EntityRequest request) {
		if (request.getDepth() < 0 || request.getDepth() > Call.MAX_DEPTH) {
			throw new IllegalArgumentException("The depth " + request.getDepth() + " is out of range");
		}
		List<byte @Nullable []> arguments = new ArrayList<>(request.getArgumentsCount());
		for (EntityArgument argument : request.getArgumentsList()) {
			arguments.add(argument.hasValue() ? argument.getValue().toByteArray() : null);
		}
		CallChain chain = (request.getDepth() == 0) ? CallChain.NONE
				: new CallChain(request.getChainList()
					.stream()
					.map((caller) -> new EntityKey(caller.getType(), caller.getId()))
					.toList(), request.getDepth());
		return new EntityCall(new EntityKey(request.getType(), request.getId()), request.getMethod(),
				new Arguments(arguments), chain, (request.getContextCount() > 0) ? request.getContextMap() : Map.of());
	}

	static EntityResponse toWire(Reply reply) {
		EntityResponse.Builder response = EntityResponse.newBuilder();
		if (reply instanceof Reply.Value value) {
			byte[] bytes = value.bytes();
			return ((bytes != null) ? response.setValue(UnsafeByteOperations.unsafeWrap(bytes))
					: response.setEmpty(true))
				.build();
		}
		if (reply instanceof Reply.Failure failure) {
			return response
				.setFailure(EntityResponse.Failure.newBuilder()
					.setType(failure.type())
					.setMessage(failure.message())
					.putAllDetails(failure.details()))
				.build();
		}
		if (reply instanceof Reply.Undelivered undelivered) {
			return response
				.setUndelivered(EntityResponse.Undelivered.newBuilder()
					.setReason(undelivered.reason().name())
					.setDetail(undelivered.detail())
					.setMayBeHandled(undelivered.mayBeHandled()))
				.build();
		}
		EntityResponse.Redirect.Builder redirect = EntityResponse.Redirect.newBuilder();
		NodeAddress holder = ((Reply.Redirect) reply).holder();
		if (holder != null) {
			redirect.setHost(holder.host()).setPort(holder.port());
		}
		return response.setRedirect(redirect).build();
	}

	/** Reads an answer. One that cannot be read never lets the call run again. */
	static Reply fromWire(EntityResponse response) {
		try {
			return switch (response.getOutcomeCase()) {
				case VALUE -> new Reply.Value(response.getValue().toByteArray());
				case EMPTY -> new Reply.Value(null);
				case FAILURE -> new Reply.Failure(response.getFailure().getType(), response.getFailure().getMessage(),
						response.getFailure().getDetailsMap());
				case UNDELIVERED -> new Reply.Undelivered(Reason.valueOf(response.getUndelivered().getReason()),
						response.getUndelivered().getDetail(), response.getUndelivered().getMayBeHandled());
				case REDIRECT -> new Reply.Redirect(response.getRedirect().getHost().isEmpty() ? null
						: new NodeAddress(response.getRedirect().getHost(), response.getRedirect().getPort()));
				case OUTCOME_NOT_SET -> throw new IllegalArgumentException("It has no known outcome");
			};
		}
		catch (RuntimeException ex) {
			return new Reply.Undelivered(Reason.MALFORMED, "not a readable answer: " + ex, true);
		}
	}

	static EntityReport toWire(List<EntityStatistics> statistics) {
		EntityReport.Builder report = EntityReport.newBuilder();
		for (EntityStatistics type : statistics) {
			EntityTypeReport.Builder wire = EntityTypeReport.newBuilder()
				.setType(type.type())
				.setShards(type.shards())
				.setEntities(type.entities())
				.setQueued(type.queued())
				.setActivations(type.activations())
				.setPassivations(type.passivations())
				.setDiscards(type.discards())
				.setRejections(type.rejections())
				.setShardsMoved(type.shardsMoved())
				.setShardsLost(type.shardsLost())
				.setTimersDropped(type.timersDropped());
			EntityStatistics.Listed listed = type.listed();
			if (listed != null) {
				wire.setListed(listed.ids()).setFailing(listed.failing());
				listed.examples()
					.forEach((example) -> wire.addFailingIds(EntityTypeReport.FailingId.newBuilder()
						.setId(example.id())
						.setFailures(example.failures())
						.setCause(example.cause())));
			}
			if (type.runs() != null) {
				wire.setRuns(toWire(type.runs()));
			}
			report.addTypes(wire);
		}
		return report.build();
	}

	static List<EntityStatistics> fromWire(EntityReport report) {
		return report.getTypesList()
			.stream()
			.map((type) -> new EntityStatistics(type.getType(), type.getShards(), type.getEntities(), type.getQueued(),
					type.getActivations(), type.getPassivations(), type.getDiscards(), type.getRejections(),
					type.getShardsMoved(), type.getShardsLost(), type.getTimersDropped(),
					type.hasListed() ? listedOf(type) : null, type.hasRuns() ? fromWire(type.getRuns()) : null))
			.toList();
	}

	private static EntityTypeReport.Runs toWire(EntityStatistics.Runs runs) {
		EntityTypeReport.Runs.Builder wire = EntityTypeReport.Runs.newBuilder()
			.setFailed(runs.failed())
			.setSkipped(runs.skipped().count())
			.setLost(runs.lost().count());
		EntityStatistics.FailedRun last = runs.lastFailure();
		if (last != null) {
			wire.setLastFailure(EntityTypeReport.FailedRun.newBuilder()
				.setId(last.id())
				.setMethod(last.method())
				.setDue(last.due().toEpochMilli())
				.setCause(last.cause()));
		}
		return wire.build();
	}

	private static EntityStatistics.Runs fromWire(EntityTypeReport.Runs wire) {
		EntityTypeReport.FailedRun last = wire.getLastFailure();
		return new EntityStatistics.Runs(wire.getFailed(),
				wire.hasLastFailure() ? new EntityStatistics.FailedRun(last.getId(), last.getMethod(),
						Instant.ofEpochMilli(last.getDue()), last.getCause()) : null,
				new EntityStatistics.Missed(wire.getSkipped(), ""), new EntityStatistics.Missed(wire.getLost(), ""));
	}

	private static EntityStatistics.Listed listedOf(EntityTypeReport type) {
		return new EntityStatistics.Listed(type.getListed(), type.getFailing(),
				type.getFailingIdsList()
					.stream()
					.map((example) -> new EntityStatistics.FailingId(example.getId(), example.getFailures(),
							example.getCause()))
					.toList());
	}

}
