package io.clusterboot.internal.transport.grpc;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.NodeMonitor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests which nodes can connect when certificates are in use.
 */
@Tag("slow")
class MutualTlsTests {

	@TempDir
	private static Path directory;

	private static Authority authority;

	private static TlsMaterial ours;

	private static TlsMaterial elsewhere;

	private static TlsMaterial foreign;

	private final Peer server = Peer.secure(ours);

	@BeforeAll
	static void issue() throws Exception {
		authority = new Authority(Files.createDirectory(directory.resolve("ours")));
		ours = authority.issue("ip:127.0.0.1");
		elsewhere = authority.issue("dns:elsewhere.example");
		foreign = new Authority(Files.createDirectory(directory.resolve("foreign"))).issue("ip:127.0.0.1");
	}

	@AfterEach
	void close() {
		this.server.close();
	}

	@Test
	void nodesWithCertificatesOfOneAuthorityConnect() {
		try (Peer client = Peer.secure(ours)) {
			client.greet(this.server);
			this.server.accept();
			assertThat(client.next(Input.FrameReceived.class).frame()).isInstanceOf(Frame.Accepted.class);
			client.call(this.server.address(), client.join(), 5000);
			Input.CallReceived call = this.server.next(Input.CallReceived.class);
			this.server.transport.perform(new Output.Reply(call.call(), new Response.Starting(this.server.id, 0)));
			client.next(Input.CallAnswered.class);
		}
	}

	@Test
	void certificatesOfAnotherAuthorityAreRefusedInBothDirections() {
		try (Peer client = Peer.secure(foreign)) {
			client.greet(this.server);
			assertThat(client.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
			this.server.greet(client);
			assertThat(this.server.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
			assertThat(client.unreadInputs()).isEmpty();
		}
	}

	@Test
	void silentPartialAndPlainConnectionsAreRefused() throws Exception {
		byte[] halfAHello = { 0x16, 0x03, 0x01, 0x02, 0x00, 0x01 };
		try (RawHttp2 silent = RawHttp2.connect(this.server.address());
				RawHttp2 half = RawHttp2.connect(this.server.address());
				RawHttp2 plain = RawHttp2.open(this.server.address())) {
			half.send(halfAHello);
			plain.awaitEnd();
			silent.awaitEnd();
			half.awaitEnd();
		}
		assertThat(this.server.transport.refused(Refusal.CONNECTION)).isEqualTo(3);
		assertThat(this.server.unreadInputs()).isEmpty();
	}

	@Test
	void aDiallerThatOnlyTheServerDistrustsIsRefused() {
		TlsMaterial distrusted = new TlsMaterial(foreign.keyManagers(), ours.trustManagers());
		try (Peer client = Peer.secure(distrusted)) {
			client.greet(this.server);
			assertThat(client.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
			assertThat(this.server.unreadInputs()).isEmpty();
		}
	}

	@Test
	void aNodeWithoutTlsIsRefused() {
		try (Peer client = Peer.plain()) {
			client.greet(this.server);
			assertThat(client.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
			client.call(this.server.address(), client.join(), 5000);
			assertThat(client.next(Input.CallFailed.class).reason()).isEqualTo(Disconnect.SECURITY);
			assertThat(this.server.unreadInputs()).isEmpty();
		}
	}

	@Test
	void aNodeWithoutTlsRefusesNodesWithTls() {
		try (Peer plain = Peer.plain()) {
			this.server.greet(plain);
			assertThat(this.server.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
			assertThat(plain.unreadInputs()).isEmpty();
		}
	}

	@Test
	void aServerWhoseCertificateNamesAnotherHostIsRefused() {
		try (Peer other = Peer.secure(elsewhere)) {
			this.server.greet(other);
			assertThat(this.server.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
		}
	}

	@Test
	void aDiallerWhoseCertificateNamesAnotherHostIsRejected() {
		try (Peer client = Peer.secure(elsewhere)) {
			client.greet(this.server);
			Frame answer = client.next(Input.FrameReceived.class).frame();
			assertThat(answer).isInstanceOfSatisfying(Frame.Rejected.class,
					(refused) -> assertThat(refused.reason()).isEqualTo(Rejection.CERTIFICATE));
			client.next(Input.LinkClosed.class);
			client.call(this.server.address(), client.join(), 5000);
			assertThat(client.next(Input.CallAnswered.class).response()).isInstanceOfSatisfying(Response.Rejected.class,
					(rejected) -> assertThat(rejected.reason()).isEqualTo(Rejection.CERTIFICATE));
			assertThat(this.server.unreadInputs()).isEmpty();
		}
	}

	@Test
	void reloadedCertificatesApplyToNewHandshakes() {
		try (Peer client = Peer.secure(foreign)) {
			client.greet(this.server);
			assertThat(client.next(Input.LinkClosed.class).reason()).isEqualTo(Disconnect.SECURITY);
			this.server.transport.reload(foreign);
			client.greet(this.server);
			this.server.accept();
			this.server.greet(client);
			client.accept();
		}
	}

	@Test
	void tlsMaterialWithoutAKeyIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> Peer.secure(new TlsMaterial(List.of(), List.of())))
			.withMessageContaining("certificate and its key");
	}

	@Test
	void anExpiredCertificateIsNamedWithItsDate() {
		assertExplained(authority.issue("ip:127.0.0.1", "2020/01/15 12:00:00"),
				"the certificate 'CN=127.0.0.1' expired on 2020-02-1");
	}

	@Test
	void aCertificateThatIsNotValidYetIsNamedWithItsDate() {
		assertExplained(authority.issue("ip:127.0.0.1", "2090/01/15 12:00:00"),
				"the certificate 'CN=127.0.0.1' is not valid before 2090-01-1");
	}

	@Test
	void aCertificateOfAnotherHostIsNamedWithItsHosts() {
		assertExplained(elsewhere, "'CN=127.0.0.1' (valid until 2",
				"does not name its host 127.0.0.1, only [elsewhere.example]");
	}

	@Test
	void aCertificateOfAnUnknownAuthorityIsNamedWithItsIssuer() {
		assertExplained(new TlsMaterial(foreign.keyManagers(), ours.trustManagers()), "'CN=127.0.0.1' (valid until 2",
				"was issued by the unknown authority 'CN=authority'");
	}

	/** Checks the reason at the node that rejects a certificate, whichever node dials. */
	private void assertExplained(TlsMaterial material, String... reason) {
		CompletableFuture<String> rejection = new CompletableFuture<>();
		this.server.transport.addMonitor(new NodeMonitor() {

			@Override
			public void onRejected(String node, String kind, String message) {
				rejection.complete(message);
			}

		});
		try (Peer other = Peer.secure(material)) {
			this.server.greet(other);
			assertThat(this.server.next(Input.LinkClosed.class).detail()).contains(reason);
			other.greet(this.server);
			assertThat(rejection).succeedsWithin(Duration.ofSeconds(20)).asString().contains(reason);
		}
	}

	@Test
	void withAPeerNameCertificatesMustContainItInsteadOfTheHost() {
		TlsMaterial shared = new TlsMaterial(elsewhere.keyManagers(), elsewhere.trustManagers(), "elsewhere.example");
		this.server.transport.reload(shared);
		assertExplained(new TlsMaterial(ours.keyManagers(), ours.trustManagers(), "elsewhere.example"),
				"does not name its host elsewhere.example");
		try (Peer client = Peer.secure(shared)) {
			client.greet(this.server);
			this.server.accept();
			assertThat(client.next(Input.FrameReceived.class).frame()).isInstanceOf(Frame.Accepted.class);
		}
	}

	@Test
	void aLinkOutlivesTheRotationOfTheCertificatesOnBothSides() {
		try (Peer client = Peer.secure(ours)) {
			client.greet(this.server);
			this.server.accept();
			long link = client.next(Input.FrameReceived.class).link();
			Instant expiry = client.transport.certificateExpiry();
			client.transport.reload(authority.issue("ip:127.0.0.1", "-1d"));
			this.server.transport.reload(foreign);
			client.transport.perform(new Output.Send(link, new Frame.GossipAck(7)));
			assertThat(this.server.next(Input.FrameReceived.class).frame()).isEqualTo(new Frame.GossipAck(7));
			assertThat(client.transport.certificateExpiry()).isBefore(expiry);
		}
	}

	@Test
	void aBrokenHandshakeIsNotRecordedAsARejectedNode() throws Exception {
		List<String> rejected = new CopyOnWriteArrayList<>();
		this.server.transport.addMonitor(new NodeMonitor() {

			@Override
			public void onRejected(String node, String kind, String message) {
				rejected.add(message);
			}

		});
		try (RawHttp2 broken = RawHttp2.connect(this.server.address())) {
			broken.send(new byte[] { 0x16, 0x03, 0x03, 0x00, 0x04, 0x63, 0x00, 0x00, 0x00 });
			broken.awaitEnd();
		}
		assertThat(this.server.transport.refused(Refusal.CONNECTION)).isPositive();
		assertThat(rejected).isEmpty();
	}

}
