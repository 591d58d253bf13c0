package io.clusterboot.internal.transport.grpc;

import java.io.ByteArrayOutputStream;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Disconnect;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what an operator reads about a host name that is not known, such as that of a
 * stopped container.
 */
class UnknownHostTests {

	private static final NodeAddress UNKNOWN = new NodeAddress("no-such-host.invalid", 7946);

	@Test
	void theReasonSaysThatTheHostIsUnknown() {
		Status status = Status.UNAVAILABLE.withDescription("unknown host shop-2")
			.withCause(new UnknownHostException("shop-2"));
		assertThat(StreamEnd.of(status)).isEqualTo(new StreamEnd(Disconnect.UNREACHABLE, "unknown host shop-2"));
	}

	@Test
	void grpcLogsAStackTraceOnlyForChannelsOfTheApplication() {
		GrpcLogs.quieten();
		assertThat(warningsOfALookup(HostResolver.TARGET_PREFIX + UNKNOWN)).isEmpty();
		assertThat(warningsOfALookup("member://application/" + UNKNOWN)).contains("Failed to resolve name");
	}

	/** The channel runs on the thread of the test, as it may on that of a node. */
	@SuppressWarnings("deprecation")
	private static String warningsOfALookup(String target) {
		ByteArrayOutputStream log = new ByteArrayOutputStream();
		StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
		Logger logger = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");
		ManagedChannel channel = NettyChannelBuilder.forTarget(target)
			.nameResolverFactory(new HostResolver.Factory(new Route(UNKNOWN, null, (address) -> {
				throw new UnknownHostException(address.host());
			})))
			.offloadExecutor(Runnable::run)
			.usePlaintext()
			.build();
		logger.addHandler(handler);
		try {
			channel.getState(true);
			assertThat(channel.getState(false)).isEqualTo(ConnectivityState.TRANSIENT_FAILURE);
		}
		finally {
			logger.removeHandler(handler);
			channel.shutdownNow();
		}
		handler.flush();
		return log.toString(StandardCharsets.UTF_8);
	}

}
