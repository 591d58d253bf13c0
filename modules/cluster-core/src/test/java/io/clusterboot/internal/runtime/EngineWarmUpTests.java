package io.clusterboot.internal.runtime;

import java.net.BindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.clusterboot.BindFailedException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EngineWarmUp}.
 */
class EngineWarmUpTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final List<Observed> transports = new CopyOnWriteArrayList<>();

	@Test
	@Tag("slow")
	@Tag("patient")
	void formClusterStartsTwoNodesOverTheNetworkAndClosesThem() throws InterruptedException {
		EngineWarmUp warmUp = new EngineWarmUp(() -> observed(new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		})));
		assertThat(warmUp.formCluster(TIMEOUT)).isTrue();
		assertThat(this.transports).hasSize(2).allMatch((transport) -> transport.closed);
		assertThat(this.transports.get(1).performed).extracting(Object::getClass)
			.contains(Output.Call.class, Output.Send.class);
	}

	@Test
	void openNodeBindsANodeThatContactsNoOther() {
		EngineWarmUp warmUp = new EngineWarmUp(() -> observed(new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		})));
		assertThat(warmUp.openNode()).isTrue();
		assertThat(this.transports).singleElement().satisfies((transport) -> {
			assertThat(transport.bound).isTrue();
			assertThat(transport.closed).isTrue();
			assertThat(transport.performed).isEmpty();
		});
	}

	@Test
	void leavesNoThreadBehindAndLogsNothing() throws InterruptedException {
		Logger logger = (Logger) LoggerFactory.getLogger("io.clusterboot");
		ListAppender<ILoggingEvent> lines = new ListAppender<>();
		lines.start();
		logger.addAppender(lines);
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try {
			assertThat(new EngineWarmUp(() -> new GrpcTransport(null, (server) -> {
			}, (channel) -> {
			})).formCluster(TIMEOUT)).isTrue();
		}
		finally {
			logger.detachAppender(lines);
		}
		assertThat(new ArrayList<>(lines.list)).filteredOn((line) -> line.getLevel().levelInt > 10_000).isEmpty();
		assertThat(Thread.getAllStackTraces().keySet()).filteredOn((thread) -> !before.contains(thread))
			.extracting(Thread::getName)
			.noneMatch((name) -> name.matches("cluster(-events)?-\\d+"));
	}

	@Test
	void returnsFalseIfLoopbackIsNotAvailable() throws InterruptedException {
		EngineWarmUp warmUp = new EngineWarmUp(() -> observed(new NoNetwork()));
		assertThat(warmUp.formCluster(TIMEOUT)).isFalse();
		assertThat(warmUp.openNode()).isFalse();
		assertThat(this.transports).hasSize(2).allMatch((transport) -> transport.closed);
	}

	private Transport observed(Transport transport) {
		Observed observed = new Observed(transport);
		this.transports.add(observed);
		return observed;
	}

	/** Records how a transport is used. */
	private static final class Observed implements Transport {

		private final Transport transport;

		private final List<Output.Network> performed = new CopyOnWriteArrayList<>();

		private volatile boolean bound;

		private volatile boolean closed;

		private Observed(Transport transport) {
			this.transport = transport;
		}

		@Override
		public NodeAddress bind(NodeAddress advertised, String bindHost, int bindPort, Consumer<Input> inputs) {
			NodeAddress address = this.transport.bind(advertised, bindHost, bindPort, inputs);
			this.bound = true;
			return address;
		}

		@Override
		public void perform(Output.Network output) {
			this.performed.add(output);
			this.transport.perform(output);
		}

		@Override
		public void handled(long link) {
			this.transport.handled(link);
		}

		@Override
		public void close() {
			this.closed = true;
			this.transport.close();
		}

	}

	/** A transport on a machine without loopback. */
	private static final class NoNetwork implements Transport {

		@Override
		public NodeAddress bind(NodeAddress advertised, String bindHost, int bindPort, Consumer<Input> inputs) {
			throw new BindFailedException(bindHost, advertised.port(), "Cannot listen",
					new BindException("no loopback"));
		}

		@Override
		public void perform(Output.Network output) {
			throw new AssertionError("Not bound");
		}

		@Override
		public void handled(long link) {
			throw new AssertionError("Not bound");
		}

		@Override
		public void close() {
			// there is nothing to close
		}

	}

}
