package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.ClusterId;
import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the messages between nodes with recorded ones. If a message changes, the
 * members of a rolling update do not understand each other.
 *
 * <p>
 * A new kind of message needs a new line. A line that exists may only change together
 * with {@link Greeting#PROTOCOL}.
 */
class WireCompatibilityTests {

	private static final Path RECORDED = Path.of("src/test/resources/wire-messages.txt");

	private static final Path ACTUAL = Path.of("target/wire-messages.txt");

	private static final ClusterId CLUSTER = new ClusterId(1, 2);

	private static final Greeting GREETING = new Greeting("shop", 1, 1, Some.node(2));

	private static final Fingerprint FINGERPRINT = new Fingerprint(3, 4);

	private static final Digest DIGEST = new Digest(FINGERPRINT, FINGERPRINT, new Fingerprint(5, 6));

	private static final GroupState GROUP = Some.group(1, 1, 2, 3);

	private static final Delta STATE = new Delta(
			List.of(Some.member(1, MemberStatus.UP, "web"), Some.member(2, MemberStatus.JOINING)),
			List.of(Some.node(3)), 1, List.of(Some.row(Some.node(1), 2, List.of(Some.node(2)), Evidence.CRASHED)),
			List.of(NodeData.of(Some.node(1), 1, Map.of("zone", "a"), null, GROUP.settings())),
			GROUP.withVoters(Some.group(1, 1, 2).voters()));

	private static final List<Frame> FRAMES = List.of(new Frame.Hello(GREETING, CLUSTER, Some.node(1)),
			new Frame.Accepted(Some.node(1)), new Frame.Rejected(Rejection.REMOVED, "removed", Some.node(1)),
			new Frame.Gossip(1, 2, STATE, SeenSet.complete(FINGERPRINT)), new Frame.GossipAck(3),
			new Frame.Probe(4, DIGEST), new Frame.ProbeAck(4, DIGEST), new Frame.VoteRequest(5, 0, 0, 0, null, 1, 0),
			new Frame.Vote(5, true, 0, 0, 0, null), new Frame.VoteRelease(),
			new Frame.IndirectProbeRequest(6, Some.node(3)),
			new Frame.IndirectProbeReply(6, Some.node(3), Frame.IndirectProbeOutcome.REACHED),
			new Frame.ReconcileSums(7, List.of(FINGERPRINT)),
			new Frame.ReconcileHashes(7, 1, List.of(0), List.of(new Frame.NodeHash(8, FINGERPRINT))),
			new Frame.ReconcileRecords(7, STATE, List.of(8L), true), new Frame.Dissolve(CLUSTER, Some.address(1)),
			new Frame.TakeOver());

	private static final List<Request> REQUESTS = List.of(
			new Request.Query(GREETING, new GroupSummary(CLUSTER, true, true, 3, Some.node(1))),
			new Request.Join(GREETING, CLUSTER, Some.node(1), new TreeSet<>(List.of("web")), "1.0", Map.of("zone", "a"),
					GROUP.settings()));

	private static final List<Response> RESPONSES = List.of(
			new Response.Clustered(new GroupSummary(CLUSTER, true, true, 3, Some.node(1)), Some.node(1), true),
			new Response.Starting(Some.node(1), 9), new Response.Welcome(CLUSTER, STATE),
			new Response.Rejected(Rejection.STALE_INCARNATION, "stale", 10));

	@Test
	void messagesAreTheRecordedOnes() throws IOException {
		List<String> actual = new ArrayList<>();
		FRAMES.forEach((frame) -> actual.add(line(frame, new FrameCodec().encode(frame))));
		REQUESTS.forEach((request) -> actual.add(line(request, CallCodec.encode(request, null))));
		RESPONSES.forEach((response) -> actual.add(line(response, CallCodec.encode(response, null))));
		Files.write(ACTUAL, actual);
		assertThat(actual).as("If only new kinds of messages were added, run: cp %s %s", ACTUAL, RECORDED)
			.isEqualTo(Files.readAllLines(RECORDED));
	}

	@Test
	void recordedMessagesAreUnderstood() throws Exception {
		Map<String, byte[]> recorded = new TreeMap<>();
		for (String line : Files.readAllLines(RECORDED)) {
			recorded.put(line.substring(0, line.indexOf(' ')),
					HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1)));
		}
		for (Frame frame : FRAMES) {
			assertThat(new FrameCodec().decode(FrameCodec.parse(recorded.get(name(frame))))).isEqualTo(frame);
		}
		for (Request request : REQUESTS) {
			assertThat(CallCodec.decodeRequest(0, recorded.get(name(request))).request()).isEqualTo(request);
		}
		for (Response response : RESPONSES) {
			assertThat(CallCodec.decodeResponse(0, recorded.get(name(response))).response()).isEqualTo(response);
		}
	}

	@Test
	void votesCarryTheKeyVoters() throws Exception {
		KeyVoters voters = KeyVoters.takenOver(7, GROUP.settings(), List.of(Some.node(1)))
			.next(8, GROUP.settings(), Some.nodes(1, 2), List.of(Some.address(3)), false);
		for (Frame frame : List.of(new Frame.VoteRequest(5, 2, 3, 8, voters, 4, 6),
				new Frame.Vote(5, true, 4, -9, 8, voters))) {
			assertThat(new FrameCodec().decode(FrameCodec.parse(new FrameCodec().encode(frame)))).isEqualTo(frame);
		}
	}

	@Test
	void eachKindOfMessageIsRecorded() {
		assertThat(Stream.of(FRAMES, REQUESTS, RESPONSES).flatMap(List::stream).map(Object::getClass))
			.containsExactlyInAnyOrderElementsOf(Stream.of(Frame.class, Request.class, Response.class)
				.flatMap((type) -> Stream.of(type.getPermittedSubclasses()))
				.toList());
	}

	private static String line(Object message, byte[] bytes) {
		return name(message) + " " + HexFormat.of().formatHex(bytes);
	}

	private static String name(Object message) {
		return message.getClass().getName().replaceAll(".*\\.", "");
	}

}
