package io.clusterboot.internal.transport.grpc;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.secret.QuickKeys;
import io.clusterboot.internal.time.Timings;
import io.clusterboot.internal.transport.NodeMonitors;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UnverifiedConnections}.
 */
class UnverifiedConnectionsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# what is written           | TLS   | bytes                              | reports
			GOAWAY with PROTOCOL_ERROR  | false | 0000080700000000000000000000000001 | 1
			GOAWAY without an error     | false | 0000080700000000000000000000000000 | 0
			a payload with a 7          | false | 0a01020712345678123456781234567812 | 0
			a TLS record of 1,800 bytes | true  | 1703030708123456781234567812345678 | 0
			a TLS record like a GOAWAY  | true  | 1703030700000000001234567812345678 | 0
			""")
	void onlyAGoAwayWithAnErrorIsReported(String what, boolean secure, String bytes, long reports) {
		Notices notices = new Notices();
		ReloadableTls tls = secure ? new ReloadableTls(TlsMaterial.of(new QuickKeys().accepting())) : null;
		EmbeddedChannel connection = connect(
				new UnverifiedConnections(tls, notices, new NodeMonitors(), Timings::usual), 1);
		connection.writeOutbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(bytes)));
		connection.finishAndReleaseAll();
		assertThat(notices.count(Refusal.CONNECTION.notice())).as(what).isEqualTo(reports);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# connection     | begins TLS | others | factor | seconds
			silent           | false      | 0      | 1      | 5
			slow             | true       | 0      | 1      | 30
			slow in a flood  | true       | 128    | 1      | 5
			silent           | false      | 0      | 4      | 20
			slow             | true       | 0      | 4      | 120
			slow in a flood  | true       | 128    | 4      | 5
			""")
	void slowHandshakeGetsMoreTimeWhileThereIsRoom(String what, boolean beginsTls, int others, int factor,
			int seconds) {
		UnverifiedConnections connections = new UnverifiedConnections(
				new ReloadableTls(TlsMaterial.of(new QuickKeys().accepting())), new Notices(), new NodeMonitors(),
				() -> Timings.withFactor(factor));
		for (int i = 0; i < others; i++) {
			connect(connections, 2 + i);
		}
		EmbeddedChannel connection = connect(connections, 1);
		connection.freezeTime();
		connection.pipeline().fireChannelActive();
		if (beginsTls) {
			connection.writeInbound(Unpooled.wrappedBuffer(new byte[] { 0x16 }));
		}
		int waited = 0;
		while (connection.isOpen() && waited <= seconds) {
			connection.advanceTimeBy(1, TimeUnit.SECONDS);
			connection.runPendingTasks();
			waited++;
		}
		connection.finishAndReleaseAll();
		assertThat(waited).as(what).isEqualTo(seconds);
	}

	private static EmbeddedChannel connect(UnverifiedConnections connections, int port) {
		EmbeddedChannel connection = new EmbeddedChannel() {
			@Override
			protected SocketAddress remoteAddress0() {
				return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
			}
		};
		new EmbeddedChannel(connections.acceptor()).writeInbound(connection);
		return connection;
	}

}
