package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Prevents grpc from logging a stack trace for each connection that violates the
 * protocol, and for each unknown host name. Any port scan would fill the log, and this
 * package and the node report the same events in rate-limited lines. Only log lines from
 * the threads of this package and about its channels are suppressed, so that the
 * application can use grpc as usual.
 */
final class GrpcLogs {

	// A logger without a reference is garbage-collected together with its filter.
	private static final List<Logger> LOGGERS = Stream
		.of("io.grpc.netty.NettyServerTransport.connections", "io.grpc.netty.NettyServerStream",
				"io.grpc.netty.NettyServerHandler", "io.grpc.internal.ManagedChannelImpl")
		.map(Logger::getLogger)
		.toList();

	private static boolean quiet;

	private GrpcLogs() {
	}

	/** Starts to suppress lines. Idempotent. */
	static synchronized void quieten() {
		if (!quiet) {
			quiet = true;
			LOGGERS.forEach((logger) -> logger.setFilter(unlessOwn(logger.getFilter())));
		}
	}

	private static Filter unlessOwn(Filter before) {
		return (line) -> !EventLoops.isCurrent() && !isAboutOwnChannel(line)
				&& (before == null || before.isLoggable(line));
	}

	/** A channel reports a failed lookup on whichever thread uses it at that moment. */
	private static boolean isAboutOwnChannel(LogRecord line) {
		Object[] parameters = line.getParameters();
		return parameters != null && parameters.length > 0
				&& String.valueOf(parameters[0]).contains("(" + HostResolver.TARGET_PREFIX);
	}

}
