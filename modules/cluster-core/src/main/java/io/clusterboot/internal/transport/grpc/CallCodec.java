package io.clusterboot.internal.transport.grpc;

import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.DatabaseMark;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.v1.Wire;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes requests and responses.
 */
final class CallCodec {

	private CallCodec() {
	}

	static byte[] encode(Request request, @Nullable DatabaseMark mark) {
		Wire.Request.Builder wire = Wire.Request.newBuilder().setFrom(ValueCodec.write(request.from()));
		if (mark != null) {
			wire.setDatabase(write(mark));
		}
		if (request instanceof Request.Query query) {
			Wire.Query.Builder question = Wire.Query.newBuilder().setLateWrite(query.lateWrite());
			if (query.summary() != null) {
				question.setSummary(ValueCodec.write(query.summary()));
			}
			wire.setQuery(question);
		}
		else if (request instanceof Request.Join join) {
			wire.setJoin(Wire.Join.newBuilder()
				.addAllRoles(join.roles())
				.setAppVersion(join.appVersion())
				.putAllMetadata(join.metadata())
				.setClusterId(ValueCodec.write(join.clusterId()))
				.setContact(ValueCodec.write(join.contact()))
				.setWanted(ValueCodec.write(join.wanted())));
		}
		return wire.build().toByteArray();
	}

	static Input.CallReceived decodeRequest(long call, byte[] bytes) throws MalformedFrameException {
		Wire.Request wire = DecodingLimits.parse(Wire.Request.parser(), bytes, "Not a request");
		Greeting from = ValueCodec.read(wire.getFrom());
		Request request = switch (wire.getKindCase()) {
			case QUERY -> new Request.Query(from,
					wire.getQuery().hasSummary() ? ValueCodec.read(wire.getQuery().getSummary()) : null,
					wire.getQuery().getLateWrite());
			case JOIN -> join(from, wire.getJoin());
			case KIND_NOT_SET -> throw new MalformedFrameException("Unknown kind of request");
		};
		return new Input.CallReceived(call, request, wire.hasDatabase() ? read(wire.getDatabase()) : null);
	}

	private static Request join(Greeting from, Wire.Join wire) throws MalformedFrameException {
		return new Request.Join(from, ValueCodec.read(wire.getClusterId()), ValueCodec.read(wire.getContact()),
				DecodingLimits.roles(wire.getRolesList()),
				DecodingLimits.name(wire.getAppVersion(), "the application's version"),
				DecodingLimits.metadata(wire.getMetadataMap()), ValueCodec.read(wire.getWanted()));
	}

	static byte[] encode(Response response, @Nullable DatabaseMark mark) {
		Wire.Response.Builder wire = Wire.Response.newBuilder();
		if (mark != null) {
			wire.setDatabase(write(mark));
		}
		if (response instanceof Response.Clustered clustered) {
			wire.setClustered(Wire.Clustered.newBuilder()
				.setSummary(ValueCodec.write(clustered.summary()))
				.setSelf(ValueCodec.write(clustered.self()))
				.setKnowsRequester(clustered.knowsRequester()));
		}
		else if (response instanceof Response.Starting starting) {
			wire.setStarting(Wire.Starting.newBuilder()
				.setSelf(ValueCodec.write(starting.self()))
				.setWaitedMillis(starting.waited()));
		}
		else if (response instanceof Response.Welcome welcome) {
			wire.setWelcome(Wire.Welcome.newBuilder()
				.setClusterId(ValueCodec.write(welcome.clusterId()))
				.setState(DeltaCodec.write(welcome.state())));
		}
		else if (response instanceof Response.Rejected rejected) {
			wire.setRejected(Wire.Rejected.newBuilder()
				.setReason(Wire.Rejection.valueOf(rejected.reason().name()))
				.setMessage(DecodingLimits.shortened(rejected.message()))
				.setHighestIncarnation(rejected.highestIncarnation()));
		}
		return wire.build().toByteArray();
	}

	static Input.CallAnswered decodeResponse(long call, byte[] bytes) throws MalformedFrameException {
		Wire.Response wire = DecodingLimits.parse(Wire.Response.parser(), bytes, "Not a response");
		Response response = switch (wire.getKindCase()) {
			case CLUSTERED -> new Response.Clustered(ValueCodec.read(wire.getClustered().getSummary()),
					ValueCodec.read(wire.getClustered().getSelf()), wire.getClustered().getKnowsRequester());
			case STARTING -> new Response.Starting(ValueCodec.read(wire.getStarting().getSelf()),
					DecodingLimits.natural(wire.getStarting().getWaitedMillis(), "The time that a node has waited"));
			case WELCOME -> new Response.Welcome(ValueCodec.read(wire.getWelcome().getClusterId()),
					DeltaCodec.read(wire.getWelcome().getState()));
			case REJECTED ->
				new Response.Rejected(DecodingLimits.constant(Rejection.class, wire.getRejected().getReason()),
						DecodingLimits.message(wire.getRejected().getMessage(), "the message"),
						DecodingLimits.natural(wire.getRejected().getHighestIncarnation(), "The floor"));
			case KIND_NOT_SET -> throw new MalformedFrameException("Unknown kind of response");
		};
		return new Input.CallAnswered(call, response, wire.hasDatabase() ? read(wire.getDatabase()) : null);
	}

	private static Wire.DatabaseMark.Builder write(DatabaseMark mark) {
		return Wire.DatabaseMark.newBuilder()
			.setId(mark.id())
			.setState(Wire.DatabaseMark.State.valueOf(mark.state().name()));
	}

	private static DatabaseMark read(Wire.DatabaseMark wire) throws MalformedFrameException {
		return new DatabaseMark(DecodingLimits.name(wire.getId(), "the id of the row"),
				DecodingLimits.constant(DatabaseMark.State.class, wire.getState()));
	}

}
