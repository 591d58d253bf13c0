package io.clusterboot.internal.transport.grpc;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HexFormat;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.secret.QuickKeys;
import io.clusterboot.internal.transport.NodeMonitors;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which bytes that a node writes are reported as a violation of HTTP/2.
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
		RateLimitedLog log = new RateLimitedLog(Loggers.NETWORK);
		ReloadableTls tls = secure ? new ReloadableTls(TlsMaterial.of(new QuickKeys().accepting())) : null;
		EmbeddedChannel connection = new EmbeddedChannel() {

			@Override
			protected SocketAddress remoteAddress0() {
				return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
			}

		};
		new EmbeddedChannel(new UnverifiedConnections(tls, log, new NodeMonitors()).acceptor())
			.writeInbound(connection);
		connection.writeOutbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(bytes)));
		connection.finishAndReleaseAll();
		assertThat(log.count(Refusal.CONNECTION.topic())).as(what).isEqualTo(reports);
	}

}
