package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Admission;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.node.AnnouncedAddresses;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.testsupport.Patience;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Routes} and {@link OwnIpAddresses}. Linux has the further loopback
 * addresses that they need.
 */
@EnabledOnOs(OS.LINUX)
class RoutesTests {

	private static final String NAME = "shop-1";

	private static final InetAddress OLD = ip("127.0.0.2");

	private static final InetAddress NEW = ip("127.0.0.3");

	private final Map<String, List<InetAddress>> names = new ConcurrentHashMap<>();

	private final List<AutoCloseable> resources = new ArrayList<>();

	private CompletableFuture<String> nameServer = CompletableFuture.completedFuture("answers");

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMemberIsCalledAtOnceWhateverBecameOfItsOldAddress() throws IOException {
		NamedNode caller = seed(null);
		NamedNode member = join(caller, null);
		int port = member.id().address().port();
		assertThat(callAnew(caller, member, null)).as("unknown name").isEqualTo(NamedNode.OPENED);
		this.names.put(NAME, List.of(OLD));
		assertThat(callAnew(caller, member, null)).as("refused").isEqualTo(NamedNode.OPENED);
		try (ServerSocket silent = new ServerSocket(port, 50, OLD)) {
			assertThat(callAnew(caller, member, null)).as("silent at %s", silent).isEqualTo(NamedNode.OPENED);
		}
		NamedNode heir = start(Patience.settings()
			.address(new NodeAddress(OLD.getHostAddress(), port))
			.seedNodes(List.of(caller.id().address())), null);
		caller.awaitUp(heir);
		assertThat(callAnew(caller, member, null)).as("another member").isEqualTo(NamedNode.OPENED);
		this.names.put(NAME, List.of(OLD, NEW));
		assertThat(callAnew(caller, member, null)).as("both addresses").isEqualTo(NamedNode.OPENED);
		assertThat(member.runtime.putMetadata(Map.of("zone", "a"))).succeedsWithin(NamedNode.TIMEOUT);
		NamedNode.await("the metadata",
				() -> caller.runtime.state().member(member.id()).orElseThrow().metadata().equals(Map.of("zone", "a")));
		this.names.put(NAME, List.of(OLD));
		assertThat(caller.runtime.lookUp(member.id().address())).containsExactly(NEW);
		assertThat(caller.runtime.state().suspected()).isEmpty();
	}

	@Test
	@Tag("slow")
	void tlsChecksTheNameAtAnAnnouncedAddress(@TempDir Path directory) {
		Authority authority = new Authority(directory);
		TlsMaterial ofCaller = authority.issue("ip:127.0.0.1");
		NamedNode caller = seed(ofCaller);
		NamedNode member = join(caller, authority.issue("dns:" + NAME));
		assertThat(callAnew(caller, member, ofCaller)).isEqualTo(NamedNode.OPENED);
		member.transport.reload(authority.issue("ip:" + NEW.getHostAddress()));
		assertThat(callAnew(caller, member, ofCaller)).isEqualTo("unknown host " + NAME);
	}

	@Test
	void aFailedDialIsKnownUntilTheMemberAnswersEvenThatItHasNoMessaging() {
		NamedNode caller = seed(null);
		NamedNode member = join(caller, null);
		member.transport.conversations().serve((hello, conversation) -> conversation.reject("wrong certificate"));
		assertThat(caller.call(member.id())).isEqualTo("wrong certificate");
		assertThat(caller.runtime.callability().lastFailure(member.id())).isEqualTo("wrong certificate");
		member.transport.conversations()
			.serve((hello, conversation) -> conversation.reject("this member accepts no messages"));
		caller.call(member.id());
		assertThat(caller.runtime.callability().lastFailure(member.id())).isNull();
	}

	@Test
	void behindAddressTranslationTheNameIsQueriedOnceAndThenUsed() {
		Peer member = add(Peer.at(new NodeAddress(OLD.getHostAddress(), 0)));
		NodeId id = new NodeId(new NodeAddress(NAME, member.address().port()), 5);
		GrpcTransport caller = callerOf(id, NEW.getHostAddress());
		this.names.put(NAME, List.of(OLD));
		CompletableFuture<List<InetAddress>> found = lookUpSoon(caller, id);
		answer(member, new Response.Starting(id, 0));
		assertThat(found).succeedsWithin(NamedNode.TIMEOUT).isEqualTo(List.of(OLD));
		assertThat(lookUpSoon(caller, id)).succeedsWithin(NamedNode.TIMEOUT).isEqualTo(List.of(OLD));
		assertThat(member.unreadInputs()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "shop-1, 5, true", "shop-1, 6, true", "shop-1, 4, false", "shop-2, 5, false", "shop-1, , true",
			"shop-2, , false" })
	void anAnnouncedAddressCountsOnlyIfTheMemberAnswersThere(String host, @Nullable Long incarnation, boolean counts) {
		Peer there = add(Peer.at(new NodeAddress(NEW.getHostAddress(), 0)));
		NodeAddress sender = new NodeAddress(host, there.address().port());
		NodeId id = new NodeId(new NodeAddress(NAME, sender.port()), 5);
		this.names.put(NAME, List.of(OLD));
		CompletableFuture<List<InetAddress>> found = lookUpSoon(callerOf(id, "no-address,@" + NEW.getHostAddress()),
				id);
		answer(there, (incarnation != null) ? new Response.Starting(new NodeId(sender, incarnation), 0)
				: Admission.shuttingDown(sender));
		assertThat(found).succeedsWithin(NamedNode.TIMEOUT).isEqualTo(List.of(counts ? NEW : OLD));
	}

	@ParameterizedTest
	@CsvSource({ "shop-1:7946, 10.0.0.5, 10.0.0.5", "shop-1:7946, fd00:0::5, fd00::5", "shop-1:7946, fe80::5, ",
			"shop-1:30046, 10.0.0.5, ", "10.0.0.5:7946, 10.0.0.5, ", "localhost:7946, 127.0.0.1, " })
	void aNodeAnnouncesWhereItListensIfItHasANameAndNoMappedPort(String advertised, String bound,
			@Nullable String announced) {
		assertThat(OwnIpAddresses.of(NodeAddress.parse(advertised), List.of(new InetSocketAddress(ip(bound), 7946))))
			.isEqualTo((announced != null) ? List.of(announced) : List.of());
	}

	@Test
	void aNodeDoesNotQueryItsOwnPort() {
		List<Input> inputs = new CopyOnWriteArrayList<>();
		GrpcTransport caller = transport(null);
		int port = caller.bind(new NodeAddress("shop-0", 0), NEW.getHostAddress(), 0, inputs::add).port();
		NodeId id = new NodeId(new NodeAddress(NAME, port), 5);
		announce(caller, id, NEW.getHostAddress());
		this.names.put(NAME, List.of(OLD));
		assertThat(lookUpSoon(caller, id)).succeedsWithin(NamedNode.TIMEOUT).isEqualTo(List.of(OLD));
		assertThat(inputs).noneMatch(Input.CallReceived.class::isInstance);
	}

	@ParameterizedTest
	@CsvSource({ "0.0.0.0, 127.0.0.3, 7946, true", "0.0.0.0, 127.0.0.3, 7947, false",
			"0.0.0.0, 192.0.2.77, 7946, false", "127.0.0.2, 127.0.0.3, 7946, false" })
	void anAddressIsOwnOnlyAtASocketOfThisNode(String bound, String address, int port, boolean own) {
		assertThat(OwnIpAddresses.isListening(List.of(new InetSocketAddress(ip(bound), 7946)), ip(address), port))
			.isEqualTo(own);
	}

	@ParameterizedTest
	@CsvSource({ "docker0, true", "br-0123456789ab, true", "cni0, true", "eth0, false", "br0, false", "br-ex, false" })
	void onlyTheBridgesOfContainersAreLeftOut(String device, boolean leftOut) {
		assertThat(OwnIpAddresses.isContainerBridge(device)).isEqualTo(leftOut);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aChannelOfTheApplicationWaitsForASlowNameServer() {
		Peer mapped = add(Peer.at(new NodeAddress(OLD.getHostAddress(), 0)));
		Peer direct = add(Peer.at(new NodeAddress(NEW.getHostAddress(), mapped.address().port())));
		NodeId id = new NodeId(new NodeAddress(NAME, mapped.address().port()), 5);
		this.names.put(NAME, List.of(OLD));
		this.nameServer = new CompletableFuture<>();
		CompletableFuture<List<InetAddress>> found = lookUpSoon(callerOf(id, NEW.getHostAddress()), id);
		assertThat(found.copy()).failsWithin(Duration.ofMillis(600));
		assertThat(direct.unreadInputs()).isEmpty();
		this.nameServer.complete("answers");
		answer(mapped, new Response.Starting(id, 0));
		assertThat(found).succeedsWithin(NamedNode.TIMEOUT).isEqualTo(List.of(OLD));
	}

	/** Returns a transport that knows the announcement of a member. */
	private GrpcTransport callerOf(NodeId member, String announced) {
		GrpcTransport transport = transport(null);
		announce(transport, member, announced);
		return transport;
	}

	/** Dials on a new connection, as the caller itself may have one to the member. */
	private String callAnew(NamedNode caller, NamedNode member, @Nullable TlsMaterial tls) {
		GrpcTransport transport = transport(tls);
		announce(transport, member.id(), NEW.getHostAddress());
		return caller.call(member.id(), transport);
	}

	private GrpcTransport transport(@Nullable TlsMaterial tls) {
		return add(new GrpcTransport(tls, (server) -> {
		}, (channel) -> {
		}, GrpcTransport.PAYLOAD_BYTES, this::lookUp));
	}

	private static void announce(GrpcTransport transport, NodeId member, String announced) {
		Delta delta = new Delta(List.of(MemberRecord.of(member, MemberStatus.UP, 1, new TreeSet<>(), "")), List.of(), 0,
				List.of(), List.of(NodeData.of(member, 1, Map.of("clusterboot.supports", "jobs,@" + announced))));
		transport.setAnnouncedAddresses(new AnnouncedAddresses(
				Greeting.of(Patience.settings().build().name(), new NodeId(new NodeAddress("127.0.0.1", 1), 1)),
				Tables.EMPTY.merge(delta).tables()));
	}

	private static CompletableFuture<List<InetAddress>> lookUpSoon(GrpcTransport caller, NodeId member) {
		return CompletableFuture.supplyAsync(() -> {
			try {
				return caller.lookup().lookUp(member.address());
			}
			catch (UnknownHostException ex) {
				throw new AssertionError(ex);
			}
		});
	}

	private static void answer(Peer peer, Response response) {
		peer.transport.perform(new Output.Reply(peer.next(Input.CallReceived.class).call(), response));
	}

	private NamedNode seed(@Nullable TlsMaterial tls) {
		return start(Patience.settings().address(new NodeAddress("127.0.0.1", 0)), tls);
	}

	private NamedNode join(NamedNode seed, @Nullable TlsMaterial tls) {
		NamedNode.await("a cluster", () -> seed.runtime.state().clusterId() != null);
		NamedNode member = start(Patience.settings()
			.address(new NodeAddress(NAME, 0))
			.bindHost(NEW.getHostAddress())
			.seedNodes(List.of(seed.id().address())), tls);
		seed.awaitUp(member);
		return member;
	}

	private NamedNode start(ClusterSettings.Builder settings, @Nullable TlsMaterial tls) {
		return add(new NamedNode(settings.build(), tls, this::lookUp));
	}

	private <T extends AutoCloseable> T add(T resource) {
		this.resources.add(resource);
		return resource;
	}

	private List<InetAddress> lookUp(NodeAddress address) throws UnknownHostException {
		this.nameServer.join();
		List<InetAddress> found = this.names.get(address.host());
		if (found == null) {
			throw new UnknownHostException(address.host());
		}
		return found;
	}

	private static InetAddress ip(String address) {
		return NetUtil.createInetAddressFromIpAddressString(address);
	}

}
